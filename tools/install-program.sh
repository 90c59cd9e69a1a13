#!/usr/bin/env bash
# Installs the program `splitbrain` as cargo does, with the page for `open` and Wasmtime for `test`.
. "$(dirname "$0")/env.sh"

tools/offline.sh
say "installing the program"
SPLITBRAIN_PAGE=$ROOT/offline/splitbrain.html cargo install --path . --locked --features wasmtime
