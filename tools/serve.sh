#!/usr/bin/env bash
# Serves the page at home, opens it, and rebuilds it when a source changes; with --dev it loads itself
# again, too, and --no-tools after that leaves the tools out. PORT chooses another port. What the first
# page doesn't need follows in the background.
. "$(dirname "$0")/env.sh"

desktop() {
    case "$(uname)" in
    Darwin) return 0 ;;
    *) have xdg-open && [ -n "${DISPLAY:-}${WAYLAND_DISPLAY:-}" ] ;;
    esac
}

# In folders of their own: dist/ is the small page of `make build`.
if [ "${1:-}" = --dev ]; then
    page=target/dist-dev profile=quick
    options=(--dist "$page")
else
    page=target/dist-serve profile=serve
    options=(--dist "$page" --release --minify=false)
fi
features=
if [ "${2:-}" = --no-tools ]; then features=--no-default-features; fi
if desktop; then options+=(--open); fi

# Bash ignores a Ctrl+C that comes just as a command is ending by itself.
trap 'trap - INT; kill -INT $$' INT

tools/install.sh web_target
say "building the page: some minutes the first time, seconds after a change"
# This builds the program as Trunk will, and Trunk reports its errors again. The tools fill the gaps.
in_background cargo build --quiet --target "$WASM_TARGET" --profile $profile -p splitbrain-web $features
nice tools/install.sh trunk wasm_bindgen
wait

export SPLITBRAIN_DEFERRED=$ROOT/$page.deferred
mkdir -p "$page"
rm -f "$page/index.html"
touch "$SPLITBRAIN_DEFERRED"
if [ -z "$features" ]; then in_background tools/serve/rest.sh "$page" $$; fi
exec trunk serve --port "${PORT:-8080}" --cargo-profile $profile $features "${options[@]}"
