#!/usr/bin/env bash
# Builds the documentation (docs/) and puts it beside the page that its figures are, into dist/docs/
# or the folder `docs` of another built page:
#
#     tools/site.sh target/dist-serve
. "$(dirname "$0")/env.sh"
. "$ROOT/tools/generators.sh"

page=${1:-dist}
if [ ! -e "$page/index.html" ]; then tools/build.sh; fi
need_vitepress
say "building the documentation"
build_vitepress "$ROOT/docs" "$ROOT/target/site.new"
node docs/.vitepress/relative.mjs target/site.new
# A rebuild of the served page may copy it at any time.
rm -rf target/site
mv target/site.new target/site
tools/put-docs.sh "$page"
say "$page/docs/ is built"
