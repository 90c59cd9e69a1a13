#!/usr/bin/env bash
# Installs what building the page needs, into a cache directory of its own: the user's tools and
# their versions stay as they are. What is there already is left alone. Arguments choose what, and the
# default is all that `make build` needs:
#
#     tools/install.sh web_target wasi_target trunk wasm_bindgen std_source wasm_split small
#     tools/install.sh rust checkers test_runner cargo_fuzz
. "$(dirname "$0")/env.sh"

# env.sh has installed the toolchain, if there is rustup.
need_rust() { have cargo || fail "cargo is missing: install Rust from https://rustup.rs and try again"; }

need_web_target() {
    have npm || fail "npm is missing: install Node 26 or newer from https://nodejs.org and try again"
    need_target "$WASM_TARGET"
}

need_wasi_target() { (with_wasi_rust); }

# Arguments of these three: the component, and its command of Cargo.
has_checker() { cargo "$2" --version >/dev/null 2>&1; }

add_checker() {
    have rustup || fail "$1 is missing: install it the way you installed Rust"
    rustup_add component "$1"
}

clean_checker() { remove_unrecorded "$1" "bin/cargo-$2" "bin/$1" "bin/$1-driver" "share/doc/$1"; }

# rustup's minimal profile, which CI runners use, has neither.
need_checkers() {
    ensure rustfmt has_checker add_checker clean_checker rustfmt fmt
    ensure Clippy has_checker add_checker clean_checker clippy clippy
}

has_std_source() { [ -d "$(std_source)" ]; }

add_std_source() { rustup_add component rust-src; }

clean_std_source() { remove_unrecorded rust-src lib/rustlib/src/rust; }

# Makes the download smaller, and nothing else depends on it.
need_std_source() {
    if ! have rustup; then return; fi
    ensure rust-src has_std_source add_std_source clean_std_source ||
        say "without rust-src the page is a tenth larger"
}

remove_program() { rm -f "$TOOLS/bin/$1"; }

# `ensure` for a program in $TOOLS/bin. Arguments: its name, CHECK and INSTALL, which get the name.
ensure_program() { ensure "$1" "$2" "$3" remove_program "$1"; }

# Installs a prebuilt tool, if `cargo binstall` is there and finds one that runs.
prebuilt() {
    have cargo-binstall || return 1
    say "fetching $1"
    CARGO_INSTALL_ROOT=$TOOLS cargo binstall --no-confirm --force --disable-strategies compile "$1"
}

# The same with micromamba. Arguments: the tool and its version.
from_conda_forge() {
    have micromamba || return 1
    say "fetching $1 $2"
    conda_create "$TOOLS/$1" "$1==$2" &&
        mkdir -p "$TOOLS/bin" && ln -sf "$TOOLS/$1/bin/$1" "$TOOLS/bin/$1"
}

# Builds a tool; the first argument is how far to optimise it. Tools work for seconds, and optimising
# them takes minutes. They share one folder, so that what several depend on is built once.
build_tool() {
    local opt_level=$1
    shift
    CARGO_TARGET_DIR=$BUILD CARGO_INCREMENTAL=0 CARGO_PROFILE_DEV_DEBUG=0 CARGO_PROFILE_DEV_LTO=off \
        CARGO_PROFILE_DEV_OPT_LEVEL=$opt_level CARGO_PROFILE_DEV_DEBUG_ASSERTIONS=false \
        cargo install --quiet --debug --force --root "$TOOLS" "$@"
}

has_trunk() { trunk --version 2>/dev/null | grep -Fx -e "trunk $TRUNK_VERSION" -e "trunk $TRUNK_CONDA_VERSION" >/dev/null; }

need_trunk() { ensure_program trunk has_trunk install_trunk; }

install_trunk() {
    if prebuilt "trunk@$TRUNK_VERSION" && has_trunk; then return; fi
    if from_conda_forge trunk "$TRUNK_CONDA_VERSION" && has_trunk; then return; fi
    say "building trunk $TRUNK_VERSION: some minutes, once (cargo-binstall or micromamba would fetch it)"
    build_tool 0 --locked --no-default-features --features rustls "trunk@$TRUNK_VERSION"
}

fetches_bindgen() { locked wasm-bindgen-cli prebuilt "wasm-bindgen-cli@$WASM_BINDGEN_VERSION" && is_bindgen "$1"; }

is_bindgen() { [ "$("$1" --version 2>/dev/null | cut -d' ' -f2)" = "$WASM_BINDGEN_VERSION" ]; }

need_wasm_bindgen() { ensure_program wasm-bindgen is_bindgen install_wasm_bindgen; }

install_wasm_bindgen() {
    if fetches_bindgen wasm-bindgen; then return; fi
    say "building wasm-bindgen $WASM_BINDGEN_VERSION: a minute, once"
    # It runs after every change of the page, and is four times as fast when optimised.
    build_tool 1 --locked --path tools/wasm-bindgen
    is_bindgen wasm-bindgen || fail "tools/wasm-bindgen/Cargo.toml needs version $WASM_BINDGEN_VERSION"
}

need_test_runner() { ensure_program wasm-bindgen-test-runner is_bindgen install_test_runner; }

install_test_runner() {
    if fetches_bindgen wasm-bindgen-test-runner; then return; fi
    say "building wasm-bindgen-test-runner $WASM_BINDGEN_VERSION: some minutes, once"
    # Not --locked: its lock file names a version that was withdrawn. Without TLS, too: it speaks to a
    # browser on the same machine.
    build_tool 0 --no-default-features --bin wasm-bindgen-test-runner "wasm-bindgen-cli@$WASM_BINDGEN_VERSION"
}

# It does not tell its version.
WASM_SPLIT_STAMP=$TOOLS/bin/.wasm-split-$WASM_SPLIT_VERSION

has_wasm_split() { have wasm-split-cli && [ -e "$WASM_SPLIT_STAMP" ]; }

need_wasm_split() { ensure_program wasm-split-cli has_wasm_split install_wasm_split; }

install_wasm_split() {
    say "building wasm-split $WASM_SPLIT_VERSION: a minute, once"
    build_tool 0 --locked --features build-binary "wasm_split_cli_support@$WASM_SPLIT_VERSION"
    rm -f "$TOOLS"/bin/.wasm-split-*
    touch "$WASM_SPLIT_STAMP"
}

has_small() {
    [[ "$(wasm-opt --version 2>/dev/null) " = "wasm-opt version $BINARYEN_VERSION "* ]] &&
        [ "$(esbuild --version 2>/dev/null)" = "$ESBUILD_VERSION" ]
}

need_small() { ensure "wasm-opt and esbuild" has_small install_small remove_folder "$NODE_TOOLS"; }

install_small() {
    say "installing wasm-opt $BINARYEN_VERSION and esbuild $ESBUILD_VERSION"
    mkdir -p "$NODE_TOOLS"
    npm install --prefix "$NODE_TOOLS" --no-fund --no-audit --loglevel=error \
        "binaryen@$BINARYEN_VERSION" "esbuild@$ESBUILD_VERSION"
}

has_cargo_fuzz() { [ "$(cargo-fuzz --version 2>/dev/null)" = "cargo-fuzz $CARGO_FUZZ_VERSION" ]; }

need_cargo_fuzz() {
    have "${CXX:-c++}" || fail "libFuzzer needs a C++ compiler (in Debian: apt-get install g++)"
    ensure_program cargo-fuzz has_cargo_fuzz install_cargo_fuzz
}

install_cargo_fuzz() {
    say "building cargo-fuzz $CARGO_FUZZ_VERSION: a minute, once"
    build_tool 0 --locked "cargo-fuzz@$CARGO_FUZZ_VERSION"
}

BUILD=$TOOLS/build-$$
trap 'rm -rf "$BUILD"' EXIT
need_rust
if [ $# = 0 ]; then set -- web_target wasi_target trunk wasm_bindgen std_source wasm_split small; fi
for tool in "$@"; do "need_$tool"; done
