#!/usr/bin/env bash
# Writes tests/compat/shapes.rs, which compiles only while the library keeps that commit's API. What
# the pin that it replaces has checked besides goes to shapes_earlier.rs.
#
#     tools/shapes.sh COMMIT
. "$(dirname "$0")/env.sh"

[ $# = 1 ] || fail "usage: tools/shapes.sh COMMIT"
commit=$(git rev-parse --short=8 --verify "$1^{commit}")
work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT
git archive "$commit" | tar -x -C "$work"
cd "$work"

packages=()
for package in $(cargo tree --locked --no-default-features --edges normal --prefix none |
    awk '/^splitbrain/ && !seen[$1]++ { print $1 }'); do
    packages+=(--package "$package")
done
# JSON output is unstable; rust-toolchain.toml fixes its format.
RUSTC_BOOTSTRAP=1 RUSTDOCFLAGS="-Zunstable-options --output-format json --document-hidden-items" \
    cargo doc --locked --no-deps --lib --no-default-features --target-dir target "${packages[@]}"
python3 -B "$ROOT/tools/shapes/shapes.py" target/doc "$commit" >shapes.rs
python3 "$ROOT/tools/shapes/earlier.py" shapes.rs "$ROOT"/tests/compat/shapes*.rs >shapes_earlier.rs
mv shapes.rs shapes_earlier.rs "$ROOT/tests/compat"
