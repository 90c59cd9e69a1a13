# Sourced after env.sh: documentation generators, in a cache directory of their own. Each is
# installed when it is first wanted, and again when its version changes.

MDBOOK_VERSION=0.5.4
MKDOCS_MATERIAL_VERSION=9.8.1
GLIGHTBOX_VERSION=0.5.3
ZENSICAL_VERSION=0.1.6
SPHINX_VERSION=9.0.4
VITEPRESS_VERSION=1.6.4
MEDIUM_ZOOM_VERSION=1.1.2
DOCUSAURUS_VERSION=3.10.2
WEBPACK_VERSION=5.114.1
WEBPACK_CLI_VERSION=7.3.3
VITE_VERSION=8.4.6
REACT_VERSION=19.3.1
TYPESCRIPT_VERSION=7.1.2
REVEAL_VERSION=6.0.2
GENERATORS=$TOOLS/docs

# Runs the rest of its arguments unless they have been run with this name and version already.
once() {
    local stamp="$GENERATORS/$1.installed" version="$2"
    if [ "$(cat "$stamp" 2>/dev/null)" = "$version" ]; then return; fi
    say "installing $1 $version"
    mkdir -p "$GENERATORS"
    shift 2
    "$@"
    echo "$version" > "$stamp"
}

npm_install() {
    local folder="$GENERATORS/$1"
    shift
    mkdir -p "$folder"
    npm install --prefix "$folder" --no-fund --no-audit --loglevel=error "$@"
}

# Its first argument names the environment.
pip_install() {
    local environment=$GENERATORS/$1
    shift
    have python3 || fail "MkDocs and Sphinx need Python 3 with venv"
    [ -x "$environment/bin/pip" ] || python3 -m venv "$environment" ||
        fail "this Python has no venv (in Debian: apt-get install python3-venv)"
    "$environment/bin/pip" install --quiet --disable-pip-version-check "$@"
}

need_vitepress() {
    once vitepress "$VITEPRESS_VERSION" npm_install vitepress "vitepress@$VITEPRESS_VERSION"
}

need_medium_zoom() {
    once medium-zoom "$MEDIUM_ZOOM_VERSION" npm_install vitepress "medium-zoom@$MEDIUM_ZOOM_VERSION"
}

# VitePress brings it along.
need_vite() { need_vitepress; }

need_react() {
    once react "$VITE_VERSION $REACT_VERSION $TYPESCRIPT_VERSION" npm_install react "vite@$VITE_VERSION" \
        "react@$REACT_VERSION" "react-dom@$REACT_VERSION" @types/react@19 @types/react-dom@19 \
        "typescript@$TYPESCRIPT_VERSION"
}

need_reveal() {
    once reveal "$REVEAL_VERSION" npm_install reveal "reveal.js@$REVEAL_VERSION"
}

need_webpack() {
    once webpack "$WEBPACK_VERSION" npm_install webpack "webpack@$WEBPACK_VERSION" \
        "webpack-cli@$WEBPACK_CLI_VERSION"
}

need_docusaurus() {
    once docusaurus "$DOCUSAURUS_VERSION" npm_install docusaurus \
        "@docusaurus/core@$DOCUSAURUS_VERSION" "@docusaurus/preset-classic@$DOCUSAURUS_VERSION" \
        "react@19" "react-dom@19"
}

need_mkdocs() {
    once mkdocs "$MKDOCS_MATERIAL_VERSION" pip_install python "mkdocs-material==$MKDOCS_MATERIAL_VERSION"
}

need_sphinx() {
    once sphinx "$SPHINX_VERSION" pip_install python "sphinx==$SPHINX_VERSION"
}

# An environment for the wheel, so that the other one shows what the plugins do without it.
need_wheel() {
    once wheel "$MKDOCS_MATERIAL_VERSION $SPHINX_VERSION $GLIGHTBOX_VERSION $ZENSICAL_VERSION" pip_install wheel \
        "mkdocs-material==$MKDOCS_MATERIAL_VERSION" "sphinx==$SPHINX_VERSION" myst-parser \
        "mkdocs-glightbox==$GLIGHTBOX_VERSION" "zensical==$ZENSICAL_VERSION"
    "$GENERATORS/wheel/bin/pip" uninstall --quiet --quiet --yes splitbrain
    pip_install wheel "$ROOT/packages/splitbrain-$VERSION-py3-none-any.whl"
}

need_mdbook() {
    once mdbook "$MDBOOK_VERSION" cargo install --locked --no-default-features --root "$TOOLS" \
        "mdbook@$MDBOOK_VERSION"
}

# Whatever version the machine has: the recipe asks for nothing new.
need_hugo() {
    if have hugo; then return; fi
    apt_install "hugo is missing: install it (https://gohugo.io) and try again" hugo
}

# VitePress and Docusaurus look for their own packages above a site, so it is put there.
build_vitepress() {
    local source=$1 out=$2 copy=$GENERATORS/vitepress/site
    rm -rf "$copy" "$out"
    cp -rL "$source" "$copy"
    (cd "$GENERATORS/vitepress" && node_modules/.bin/vitepress build site --outDir "$out" "${@:3}")
    rm -rf "$copy"
}
