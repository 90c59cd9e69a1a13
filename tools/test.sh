#!/usr/bin/env bash
# The steps of `make ci`. Arguments choose some of them, and each installs what it needs:
#
#     tools/test.sh quick format clippy thorough tools lint browser docs size
#
# `make test` is `quick`, and `rest` stands for the others. `make test-all` adds these:
#
#     tools/test.sh benches rustdoc wasm webkit wasmtime install
#
# With `browser`, the page is built beside the steps before it, and so are `docs` and `size`. A step that
# fails stops only those that need it, and the summary has the commands that repeat each failure.
. "$(dirname "$0")/env.sh"

. "$ROOT/tools/browsers.sh"

step_format() {
    local workspace
    tools/install.sh checkers
    cargo fmt --check --all
    for workspace in benches tests/fuzz tests/nodes/rust tools/wasm-bindgen www/example-node; do
        cargo fmt --check --manifest-path $workspace/Cargo.toml
    done
}

# Clippy yields to the page's libraries. The rest of that build can't use a second core, which the
# later steps then fill.
step_clippy() {
    local clippy=(nice cargo clippy --locked --workspace --features splitbrain-web/browser)
    tools/install.sh checkers
    "${clippy[@]}" --all-targets -- -D warnings
    # The root package without `cli`. With a test, the other crates keep their features and are done.
    "${clippy[@]}" --no-default-features --test wasm -- -D warnings
}

# Benchmarks and fuzz targets. They are workspaces of their own, so each checks the crates again.
step_benches() {
    tools/install.sh checkers
    cargo clippy --locked --manifest-path benches/Cargo.toml --target-dir "$(target_dir)" -- -D warnings
    # Nothing is linked, so libFuzzer need not be compiled.
    CUSTOM_LIBFUZZER_PATH=target/libunused.a \
        cargo clippy --locked --manifest-path tests/fuzz/Cargo.toml --target-dir "$(target_dir)" -- -D warnings
}

# The library's reference.
step_rustdoc() {
    RUSTDOCFLAGS="-D warnings" cargo doc --locked --workspace --no-deps --keep-going
}

# What the step `clippy` does not see.
step_lint() {
    tools/install.sh checkers web_target
    # The crates that have lines of their own for chunks or for WebAssembly.
    cargo clippy --locked --target "$WASM_TARGET" -p splitbrain-base -p splitbrain-explorer \
        --features splitbrain-base/split -- -D warnings
    cargo clippy --locked --manifest-path tools/wasm-bindgen/Cargo.toml --target-dir "$(target_dir)" -- -D warnings
    cargo clippy --locked --manifest-path www/example-node/Cargo.toml --target-dir "$(target_dir)" -- -D warnings
    # Only `make test-all` builds these, but any new dependency of the crates outdates their locks.
    cargo update --locked --quiet --workspace --manifest-path benches/Cargo.toml
    cargo update --locked --quiet --workspace --manifest-path tests/fuzz/Cargo.toml
    tools/nodes.sh install_go lint
    tools/lint.sh
}

native_tests() {
    cargo test --locked --workspace --no-fail-fast "$@" ${SPLITBRAIN_CORPUS:+--include-ignored --skip etcd_adapter}
}

# The tests would build the nodes too, but without showing what is being installed.
step_quick() {
    tools/nodes.sh rust
    native_tests -- --skip thorough::
}

step_thorough() {
    tools/nodes.sh install_go rust go
    native_tests --tests -- thorough::
    if [ -n "${SPLITBRAIN_ETCD_RAFT:-}" ]; then
        cargo test --locked --workspace --test it -- --ignored etcd_adapter
    fi
}

step_tools() {
    tools/test-tools.sh
}

# The core alone in a browser. The page's tests compare whole runs with the native program, so this
# is one of the longer tests. Without optimisation, as `make dev` builds the page.
step_wasm() {
    tools/install.sh web_target test_runner
    need_chromedriver
    CARGO_TARGET_WASM32_UNKNOWN_UNKNOWN_RUNNER=wasm-bindgen-test-runner \
        WASM_BINDGEN_TEST_TIMEOUT=120 \
        cargo test --locked --profile quick --target "$WASM_TARGET" --no-default-features --test wasm
}

# Safari's engine, with the page and the program that the usual steps have built.
step_webkit() {
    need_webkit
    if [ ! -e "$SPLITBRAIN_DIST/index.html" ]; then tools/build.sh; fi
    cargo test --quiet --locked --workspace --no-run --test compat
    xvfb-run --auto-servernum --server-args '-screen 0 1280x1000x24' \
        node --test --test-reporter spec tests/browser/webkit.mjs
}

# Releases include Wasmtime. It takes minutes to build, so this step runs only when it is named. With
# both engines, each test of crates/extras/wasi also checks that they agree.
step_wasmtime() {
    tools/install.sh checkers
    cargo clippy --locked -p splitbrain-wasi --features wasmtime --all-targets -- -D warnings
    tools/nodes.sh install_go
    cargo test --locked -p splitbrain-wasi --features wasmtime
}

# As the documentation tells users to, but from this repository's last commit.
step_install() {
    local root=$ROOT/target/installed
    local install=(cargo install --locked --force --git "file://$ROOT" --target-dir "$root/build" splitbrain)
    need_browsers
    need_node_packages
    (cd / && "${install[@]}" --root "$root/plain" && "${install[@]}" --root "$root/with-page" --features page)
    tools/package/golden.mjs "$root/plain/bin/splitbrain"
    "$root/plain/bin/splitbrain" check-links README.md
    INSTALLED=$root node --test --test-reporter spec tests/browser/installed.mjs
}

step_page() {
    tools/build.sh
}

step_browser() {
    # This leaves the native program and the random links with which the page is compared.
    cargo test --locked --workspace --quiet --test it --test catalog links_for_browsers
    tools/nodes.sh install_go rust go
    tools/package/offline.mjs
    node tests/browser/run.mjs --release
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

LOGS=$ROOT/target/logs

# Prints a command for each failed test in a step's log, or else the command of the whole step.
repeats() {
    local name variables= tests=
    for name in SLOW_TESTS TEST_SEED SPLITBRAIN_CORPUS CARGO_PROFILE_DEV_OPT_LEVEL; do variables+=${!name:+$name=${!name} }; done
    case $1 in
    quick | thorough) tests=$(sed -nE 's/^test ([^ ]+) (- should panic )?\.\.\. FAILED$/cargo test --workspace -- --include-ignored --exact \1/p' "$LOGS/$1.log") ;;
    browser) tests=$(sed -nE 's/^repeat: //p' "$LOGS/$1.log") ;;
    esac
    while read -r command; do echo "    $variables$command"; done <<<"${tests:-tools/test.sh $1}"
}

# Adds up what the programs of a native step have reported.
count_tests() {
    awk '/^test result:/ { passed += $4; failed += $6; skipped += $8 }
        END { printf "%d passed, %d failed, %d skipped\n", passed, failed, skipped }' "$LOGS/$1.log"
}

# Runs a step, and leaves its outcome in a file, because it may run in another process.
run_step() {
    local started=$SECONDS status outcome=$OUTCOMES/$1
    if [[ $1 =~ ^(browser|docs|size)$ ]] && [ -e "$OUTCOMES/page.failed" ]; then
        echo "$1: not run, because it needs the page" >"$outcome.failed"
        return
    fi
    say "$1"
    # Not as a condition, where bash would go on after a command of the step has failed.
    set +e
    (
        set -e
        "step_$1"
    ) 2>&1 | tee "$LOGS/$1.log"
    status=${PIPESTATUS[0]}
    set -e
    if [ "$status" = 0 ]; then
        echo "$1: passed in $((SECONDS - started)) s" | tee "$outcome.passed"
    else
        echo "$1: failed after $((SECONDS - started)) s, see target/logs/$1.log; repeat it with" | tee "$outcome.failed"
        repeats "$1" | tee -a "$outcome.failed"
    fi
}

# Starts the page and the steps that need it, whose output waits until they have ended.
begin_beside() {
    # Here, where the user sees that apt-get asks for a password.
    need_browsers
    need_node_packages
    say "beside the next steps: $*"
    in_background tools/test.sh --beside "$OUTCOMES" "$@" >"$OUTCOMES/output" 2>&1
}

if [ "${1:-}" = --beside ]; then
    OUTCOMES=$2
    for step in "${@:3}"; do run_step "$step"; done
    exit
fi

# Cargo can't tell that the pipe to a log ends in a terminal.
if [ -t 1 ] && [ -z "${NO_COLOR:-}" ]; then export CARGO_TERM_COLOR=${CARGO_TERM_COLOR:-always}; fi

asked=${*:-quick rest}
read -ra steps <<<"${asked/rest/format clippy thorough tools lint browser docs size}"
for step in "${steps[@]}"; do
    declare -F "step_$step" >/dev/null || fail "there is no step \"$step\": tools/test.sh lists them"
done
is_among() { [[ " ${*:2} " = *" $1 "* ]]; }

# The steps that play thousands of runs are worth an optimised build, which the others then share.
for step in thorough browser docs webkit wasmtime; do
    if is_among $step "${steps[@]}"; then export CARGO_PROFILE_DEV_OPT_LEVEL=${CARGO_PROFILE_DEV_OPT_LEVEL:-1}; fi
done

mkdir -p "$LOGS"
OUTCOMES=$(mktemp -d)
trap 'rm -rf "$OUTCOMES"' EXIT
if [ -n "${TEST_SEED:-}" ]; then say "the generated cases begin at TEST_SEED=$TEST_SEED"; fi

beside=
if is_among browser "${steps[@]}"; then
    beside=page
    for step in docs size; do
        if is_among $step "${steps[@]}"; then beside+=" $step"; fi
    done
    begin_beside $beside
fi
for step in "${steps[@]}"; do
    # The browser tests keep both cores busy, and some of them wait for real time.
    if [ "$step" = browser ]; then wait && cat "$OUTCOMES/output"; fi
    is_among "$step" $beside || run_step "$step"
done

say "summary"
status=0
for step in ${beside:+page} "${steps[@]}"; do
    if [ -e "$OUTCOMES/$step.passed" ]; then
        cat "$OUTCOMES/$step.passed"
    else
        cat "$OUTCOMES/$step.failed" 2>/dev/null || echo "$step: did not end"
        status=1
    fi
    if [[ $step =~ ^(quick|thorough)$ ]]; then count_tests "$step"; fi
done
if [ "$asked" = quick ]; then echo "\`make ci\` also runs the thorough tests, the linters and the browser tests."; fi
exit $status
