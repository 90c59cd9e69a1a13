#!/usr/bin/env bash
# Serves the page at home, opens it, and rebuilds it when a source changes; with --dev it loads itself
# again, too. Built without optimisation, to be there sooner. PORT chooses another port. The
# documentation is built as soon as the page is there.
. "$(dirname "$0")/env.sh"

desktop() {
    case "$(uname)" in
    Darwin) return 0 ;;
    *) have xdg-open && [ -n "${DISPLAY:-}${WAYLAND_DISPLAY:-}" ] ;;
    esac
}

# Ends early if the server does, which has the number of this script.
add_docs() {
    until [ -e "$page/index.html" ]; do
        sleep 1
        kill -0 $$ 2>/dev/null || return 0
    done
    nice tools/site.sh "$page"
}

if [ ! -d "target/$WASM_TARGET" ]; then
    say "building the page: some minutes the first time, seconds after a change"
    tools/install.sh --rust
    # This builds the program as Trunk will. It uses one core for long, so the tools are built meanwhile.
    cargo build --quiet --target "$WASM_TARGET" --profile quick -p splitbrain-page &
fi
tools/install.sh --to-see
wait
options=(--port "${PORT:-8080}")
if desktop; then options+=(--open); fi
# In folders of their own: dist/ is the small page of `make build`.
if [ "${1:-}" = --dev ]; then
    page=target/dev
    options+=(--cargo-profile quick --dist "$page")
else
    page=target/serve
    options+=(--release --minify=false --cargo-profile quick --dist "$page")
fi
say "http://127.0.0.1:${PORT:-8080}/"
rm -f "$page/index.html"
add_docs &
exec trunk serve "${options[@]}"
