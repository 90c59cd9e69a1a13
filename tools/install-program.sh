#!/usr/bin/env bash
# Installs the program `splitbrain` as cargo does, with the page inside it for `splitbrain open`.
. "$(dirname "$0")/env.sh"

tools/offline.sh
say "installing the program"
SPLITBRAIN_PAGE=$ROOT/offline/splitbrain.html cargo install --path . --locked
