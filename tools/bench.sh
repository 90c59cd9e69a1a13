#!/usr/bin/env bash
# Speed of the core natively and in Chromium, seeking in a run of a million events and its memory,
# frame times of the page, and sizes. Placement, the explorer, the judge and the reading of logs are
# measured beside what others use for the same; whatever of theirs can't be had here is left out.
. "$(dirname "$0")/env.sh"
. "$ROOT/tools/browsers.sh"

PEERS=$TOOLS/../peers

bench() {
    local name=$1
    shift
    cargo run --release --locked --quiet --manifest-path benches/Cargo.toml --bin "bench-$name" -- "$@"
}

# Prints the folder of a copy of the repository OWNER/NAME on GitHub, which it makes once; nothing if
# that fails.
peer() {
    local folder=$PEERS/${1#*/}
    if [ ! -d "$folder" ]; then
        GIT_TERMINAL_PROMPT=0 git clone --quiet --depth 1 "https://github.com/$1" "$folder" >&2 ||
            return 0
    fi
    echo "$folder"
}

need_peers_programs() {
    if have spin && have go; then return; fi
    (apt_install "SPIN or Go is missing, and so is apt-get" spin golang-go) || true
}

# Porcupine has benchmarks of its own for the histories that the judge is measured with.
bench_judge() {
    local porcupine times=
    porcupine=$(peer anishathalye/porcupine)
    if [ -n "$porcupine" ] && have go; then
        times=$PEERS/porcupine.txt
        (cd "$porcupine" && go test -run '^$' -bench 'Jepsen|Kv1' -benchtime 20ms -count 3) >"$times" ||
            say "Porcupine's own benchmarks have failed"
    else
        say "Porcupine is left out: it needs Go and its repository on GitHub"
    fi
    bench judge ${times:+"$times"}
}

bench_logs() {
    local shiviz
    shiviz=$(peer DistributedClocks/shiviz)
    [ -n "$shiviz" ] || say "ShiViz is left out: its repository on GitHub can't be reached"
    bench logs ${shiviz:+"$shiviz"}
}

# The browser's measurements are among the WebAssembly tests; of their output only the lines count.
# What a run takes is measured alone, in memory that nothing else has used.
bench_wasm() {
    local output
    output=$(CARGO_TARGET_WASM32_UNKNOWN_UNKNOWN_RUNNER=wasm-bindgen-test-runner \
        WASM_BINDGEN_TEST_TIMEOUT=600 cargo test --locked --profile page \
        --target "$WASM_TARGET" --no-default-features --test wasm -- --nocapture "$@" 2>&1) || fail "$output"
    printf '%s\n' "$output" | grep -o 'wasm: .*'
}

tools/install.sh
need_browsers
need_chromedriver
need_node_packages
need_peers_programs
bench run
bench place
bench explore
bench_judge
bench_logs
bench_wasm a_run_of_a_million_events
bench_wasm --skip a_run_of_a_million_events
tools/build.sh
node tests/browser/frames.mjs
node tests/browser/script-costs.mjs
