#!/usr/bin/env bash
# Every check and every test. Arguments choose some of the steps, in any order:
#
#     tools/test.sh format lint native browser docs wasm size
. "$(dirname "$0")/env.sh"

. "$ROOT/tools/browsers.sh"

step_format() {
    cargo fmt --check
}

# What another step builds is linted there.
step_lint() {
    if ! is_asked_for native; then cargo clippy --locked --all-targets -- -D warnings; fi
    if [ -z "${PAGE_BUILD:-}" ]; then lint_page; fi
}

# In the page's own profile, so that neither waits for the other's build directory. And with its
# RUSTC_BOOTSTRAP: all procedural macros are built anew whenever that changes.
lint_page() {
    RUSTC_BOOTSTRAP=1 cargo clippy --locked --profile page --target "$WASM_TARGET" --features split \
        --lib --bin page --test wasm -- -D warnings
}

# `cargo test` with the lints of `cargo clippy -- -D warnings`.
linted_test() {
    RUSTC_WORKSPACE_WRAPPER=$ROOT/tools/lint-and-compile.sh cargo test --locked "$@"
}

# Unit tests are short: building them without optimisation is what takes less time.
step_native() {
    linted_test --config 'profile.dev.package.splitbrain.opt-level=0' --lib
    # The tests allocate a lot, which is faster if glibc keeps what they free.
    GLIBC_TUNABLES=glibc.malloc.tcache_count=4000:glibc.malloc.top_pad=67108864 \
        linted_test --test '*' --examples
    linted_test --doc
}

# The core alone in a browser. The page's tests compare whole runs with the native program, so this
# is one of the longer tests. Without optimisation, as `make serve` builds the page.
step_wasm() {
    need_chromedriver
    CARGO_TARGET_WASM32_UNKNOWN_UNKNOWN_RUNNER=wasm-bindgen-test-runner \
        WASM_BINDGEN_TEST_TIMEOUT=120 \
        cargo test --locked --profile quick --target "$WASM_TARGET" --test wasm
}

step_browser() {
    need_browsers
    # This leaves the native program and the random links with which the page is compared.
    linted_test --quiet --test it links_for_browsers
    finish_page
    tools/offline.mjs
    node tests/browser/run.mjs
}

PAGE_LOG=$ROOT/target/page.log

# Begins to fetch what drives the browsers, and to build and lint the page. Both builds use one core for
# long. The native one takes longer, so it goes first where they compete.
begin_page() {
    mkdir -p "$ROOT/target"
    say "building the page beside the next steps"
    { need_node_packages && nice tools/build.sh && if is_asked_for lint; then lint_page; fi; } >"$PAGE_LOG" 2>&1 &
    PAGE_BUILD=$!
    trap 'kill "$PAGE_BUILD" 2>/dev/null || true' EXIT
}

# Waits until the page is built.
finish_page() {
    local status=0
    wait "$PAGE_BUILD" || status=$?
    cat "$PAGE_LOG"
    return "$status"
}

# The project's own documentation, and of the generators the one that takes no time; all of them
# are in tools/docs.sh.
step_docs() {
    tools/docs.sh --quick
}

step_size() {
    if has_small_std; then
        tools/size.mjs --check
    else
        say "not held to its limits: this rustc does not build the standard library for size"
        tools/size.mjs
    fi
}

tools/install.sh
steps=("$@")
if [ $# = 0 ]; then
    steps=(format lint native browser docs size)
    if [ -n "${SLOW_TESTS:-}" ]; then steps+=(wasm); fi
    # Incremental builds take longer the first time, and their tests run slower.
    export CARGO_INCREMENTAL=${CARGO_INCREMENTAL:-0}
fi
is_asked_for() { case " ${steps[*]} " in *" $1 "*) ;; *) return 1 ;; esac; }

if is_asked_for browser; then begin_page; fi
for step in "${steps[@]}"; do
    say "$step"
    started=$SECONDS
    "step_$step"
    say "$step: passed in $((SECONDS - started)) s"
done
