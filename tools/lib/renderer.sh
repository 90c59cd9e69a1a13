#!/usr/bin/env bash
# Builds the renderer, `splitbrain render` as a WebAssembly module, and copies it to a file:
#
#     tools/lib/renderer.sh PROFILE FILE
#
# It is linked from the libraries of the page of that profile: `page`, which packages have, `serve` or `quick`.
. "$(dirname "$0")/../env.sh"

profile=$1
tools/install.sh web_target
say "building the renderer"
# Naming the page gives the crates the features that they have there.
build=(cargo build --quiet --locked --target "$WASM_TARGET" --profile "$profile"
    -p splitbrain-web -p splitbrain-renderer --bin renderer)
built=$(target_dir)/$WASM_TARGET/$profile/renderer.wasm
mkdir -p "$(dirname "$2")"
if [ "$profile" = page ]; then
    tools/install.sh std_source small
    with_small_std
    # The page has a cdylib among its dependencies, for which std needs object code beside its bitcode.
    # Without the page's program, Cargo would build another std, and every crate again.
    "${build[@]}" --bin page --features splitbrain-web/split
    tools/lib/link-renderer.mjs "$built" "$2"
else
    "${build[@]}"
    cp "$built" "$2"
fi
