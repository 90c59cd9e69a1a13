# Sourced by the other scripts: where the tools live, which versions are wanted, how to speak.
# Works with the bash 3.2 of macOS.

set -euo pipefail
# With it, `cd` prints the folder, and may choose another one.
unset CDPATH

ROOT=$(cd "$(dirname "${BASH_SOURCE[0]}")/.." && pwd)
TOOLS=${XDG_CACHE_HOME:-$HOME/.cache}/splitbrain/tools
export NODE_TOOLS=$TOOLS/node

TRUNK_VERSION=0.22.1
# The latest that conda-forge has. It builds the same page, and compiling Trunk takes ten minutes of CPU time.
TRUNK_CONDA_VERSION=0.21.14
BINARYEN_VERSION=134
ESBUILD_VERSION=0.28.2
WASM_SPLIT_VERSION=0.2.4
CARGO_FUZZ_VERSION=0.13.2
WASM_TARGET=wasm32-unknown-unknown
WASI_TARGET=wasm32-wasip1-threads
# Builds the example node and the tests' nodes. Links to the example name its hash, which another compiler
# would change, and CI can't get Rust 1.100's library for their target.
WASI_RUST=1.95.0

# The version that a release has.
VERSION=$(awk -F'"' '/^version = / { print $2; exit }' "$ROOT/Cargo.toml")

# The command line tool must be of the version of the crate, so the crate's lock decides.
WASM_BINDGEN_VERSION=$(awk '/^name = "wasm-bindgen"$/ { getline; gsub(/[^0-9.]/, ""); print }' \
    "$ROOT/Cargo.lock")

export PATH="$TOOLS/bin:$NODE_TOOLS/node_modules/.bin:$PATH"
export TRUNK_SKIP_VERSION_CHECK=true
# Trunk takes `true` where everybody else takes anything.
if [ -n "${NO_COLOR:-}" ]; then export NO_COLOR=true; fi

cd "$ROOT"

say() { printf '\033[1m==> %s\033[0m\n' "$*"; }

fail() {
    printf 'error: %s\n' "$*" >&2
    exit 1
}

have() { command -v "$1" >/dev/null 2>&1; }

. "$ROOT/tools/lib/locks.sh"

# Starts a program that Ctrl+C ends. A script's jobs ignore it, and macOS's bash 3.2 can't undo that.
in_background() {
    if have perl; then
        perl -e '$SIG{INT} = "DEFAULT"; exec { $ARGV[0] } @ARGV or die "$ARGV[0]: $!\n"' "$@" &
    else
        (trap - INT && "$@") &
    fi
}

# Prints Cargo's target directory, which variables and Cargo's configuration files can move.
target_dir() {
    cargo metadata --no-deps --format-version=1 | sed -E 's/.*"target_directory":"([^"]*)".*/\1/; s|\\\\|/|g'
}

as_root() {
    if [ "$(id -u)" = 0 ]; then
        "$@"
    else
        have sudo || fail "as root: $*"
        sudo "$@"
    fi
}

apt_get() { as_root env DEBIAN_FRONTEND=noninteractive apt-get -qy -o DPkg::Lock::Timeout=600 "$@"; }

# Installs Debian's packages; its first argument is what to say where there is no apt-get.
apt_install() {
    local otherwise=$1
    shift
    have apt-get || fail "$otherwise"
    [ "$(id -u)" = 0 ] || have sudo || fail "as root: apt-get install $*"
    say "apt-get install $*"
    apt_get update
    apt_get install --no-install-recommends "$@"
}

# Only .ci/run sets this. Anywhere else, the system's packages and the toolchains are the user's to repair.
may_repair() { [ -n "${SPLITBRAIN_REPAIR_MACHINE:-}" ]; }

# After an interruption, dpkg refuses to work until its packages are configured.
repair_dpkg() {
    if ! have dpkg || [ -z "$(dpkg --audit)" ]; then return; fi
    may_repair || fail "an apt-get was interrupted. To finish it, run as root:
    dpkg --configure --pending; apt-get install --fix-broken"
    say "finishing an interrupted apt-get"
    # This fails for packages whose dependencies are missing, which the next command adds.
    as_root env DEBIAN_FRONTEND=noninteractive dpkg --configure --pending || true
    apt_get install --fix-broken --no-remove --no-install-recommends
}

# `ensure` for an INSTALL that calls apt_install. Arguments: CHECK, INSTALL, and their arguments.
ensure_with_apt() { ensure "the system's packages" "$1" "$2" repair_dpkg "${@:3}"; }

# Arguments: a folder, and the package of conda-forge to install there.
conda_create() {
    rm -rf "$1"
    locked micromamba micromamba create --quiet --yes --prefix "$1" --channel conda-forge "$2"
}

has_pip() { [ -x "$1/bin/pip" ]; }

make_venv() {
    python3 -m venv "$1" || fail "this needs Python 3 with venv (in Debian: apt-get install python3-venv)"
}

# Installs into a Python environment. Arguments: its folder, and those of `pip install`.
pip_install_in() {
    has_pip "$1" || make_venv "$1"
    "$1/bin/pip" install --quiet --disable-pip-version-check "${@:2}"
}

remove_folder() { rm -rf "$1"; }

# Two of rustup's installations at a time undo each other's work.
rustup_add() {
    say "rustup $1 add $2"
    locked rustup rustup "$1" add "$2"
}

# Removes the files of a component that rustup has not recorded, which it would call a conflict.
# Arguments: the component, and its paths in the toolchain.
remove_unrecorded() {
    local component=$1 sysroot host recorded path
    shift
    sysroot=$(rustc --print sysroot)
    # Another installer's Rust is not ours to repair.
    if [ ! -e "$sysroot/lib/rustlib/multirust-config.toml" ]; then return; fi
    host=$(rustc -vV | sed -n 's/^host: //p')
    recorded=$(locked rustup rustup component list --installed) || return
    if grep -Eqx "$component(-$host)?" <<<"$recorded"; then return; fi
    for path in "$@"; do rm -rf "${sysroot:?}/$path"; done
    rm -f "$sysroot/lib/rustlib/manifest-$component"{,-preview-"$host"}
}

has_target() { [ -d "$(rustc --print target-libdir --target "$1")" ]; }

add_target() {
    have rustup || fail "this Rust cannot build for $1: install it with rustup"
    rustup_add target "$1"
}

clean_target() { remove_unrecorded "rust-std-$1" "lib/rustlib/$1"; }

need_target() { ensure "Rust's target $1" has_target add_target clean_target "$1"; }

# Where the standard library's source lies beside the compiler.
std_source() { echo "$(rustc --print sysroot)/lib/rustlib/src/rust/library"; }

SMALL_STD_FLAGS="-Zunstable-options -Cpanic=immediate-abort"

# Whether this rustc builds a standard library for size along with the page: it calls that unstable.
has_small_std() {
    # shellcheck disable=SC2086
    [ -d "$(std_source)" ] &&
        RUSTC_BOOTSTRAP=1 rustc $SMALL_STD_FLAGS --print cfg --target "$WASM_TARGET" >/dev/null 2>&1
}

# From here on WebAssembly is built with such a library, and with panics that stop the program without
# a word. It saves a tenth of the download; where it can't be, the one that came with rustc serves.
with_small_std() {
    has_small_std || return 0
    # Cargo would take these instead of the target's flags.
    unset RUSTFLAGS CARGO_ENCODED_RUSTFLAGS
    export RUSTC_BOOTSTRAP=1
    export CARGO_UNSTABLE_BUILD_STD=std,panic_abort
    export CARGO_UNSTABLE_BUILD_STD_FEATURES=optimize_for_size
    export CARGO_TARGET_WASM32_UNKNOWN_UNKNOWN_RUSTFLAGS=$SMALL_STD_FLAGS
}

# Asked outside the checkout, where rustup would install the toolchain to answer.
has_toolchain() { (cd / && rustup toolchain list 2>/dev/null) | grep "^$1-" >/dev/null; }

install_toolchain() {
    say "rustup toolchain install $1" >&2
    locked rustup rustup toolchain install "$1" --profile minimal --no-self-update >&2
}

# rustup records the components last, so a toolchain without any is incomplete.
is_incomplete_toolchain() {
    has_toolchain "$1" && [ -z "$(cd / && rustup component list --installed --toolchain "$1" 2>/dev/null)" ]
}

clean_toolchain() {
    if ! is_incomplete_toolchain "$1"; then return; fi
    # This ends only the subshell of `ensure`.
    may_repair || exit 1
    (cd / && locked rustup rustup toolchain uninstall "$1")
}

# Returns 1 if rustup can't install that version.
ensure_toolchain() {
    if ensure "Rust $1" has_toolchain install_toolchain clean_toolchain "$1"; then return; fi
    if is_incomplete_toolchain "$1"; then
        fail "the installation of Rust $1 is incomplete. To remove it, run:
    rustup toolchain uninstall $1"
    fi
    return 1
}

# rust-toolchain.toml names a version. Where rustup can't install it, the default one serves.
need_toolchain() {
    local default
    if ensure_toolchain "$(awk -F'"' '/^channel = / { print $2 }' rust-toolchain.toml)"; then return; fi
    if default=$(rustup default 2>/dev/null); then export RUSTUP_TOOLCHAIN=${default%% *}; fi
}

# From here on the commands of Rust are those that build for $WASI_TARGET.
with_wasi_rust() {
    if have rustup; then ensure_toolchain "$WASI_RUST" || fail "building for $WASI_TARGET needs Rust $WASI_RUST"; fi
    export RUSTUP_TOOLCHAIN=$WASI_RUST
    need_target "$WASI_TARGET"
}

if have rustup && [ -z "${RUSTUP_TOOLCHAIN:-}" ] && [ -e rust-toolchain.toml ]; then need_toolchain; fi
