# Hosts the page and its documentation. It needs Settings > Pages > Source: GitHub Actions. test.yml calls it
# when main has passed; started by hand, it waits for no test.
name: Publish
on:
  workflow_call:
  workflow_dispatch:
jobs:
  publish:
    concurrency: pages
    runs-on: ubuntu-24.04
    timeout-minutes: 60
    permissions:
      contents: read
      pages: write
      id-token: write
    environment:
      name: github-pages
      url: ${{ steps.deploy.outputs.page_url }}
    steps:
      - uses: actions/checkout@v7
      - uses: ./.github/actions/prepare
      - id: pages
        uses: actions/configure-pages@v6
      - run: make build
        env:
          # The site's address, which the previews of stories need. The variable is for another host.
          SPLITBRAIN_SITE: ${{ vars.SPLITBRAIN_SITE || steps.pages.outputs.base_url }}
          SPLITBRAIN_SOURCE: ${{ github.server_url }}/${{ github.repository }}
      - run: tools/licenses.mjs dist
      - uses: actions/upload-pages-artifact@v5
        with:
          path: dist
      - id: deploy
        uses: actions/deploy-pages@v5
