name: Test
on:
  push:
    branches: [main]
  pull_request:
permissions:
  contents: read
concurrency:
  group: test-${{ github.ref }}
  # A run on main ends with a deployment.
  cancel-in-progress: ${{ github.event_name == 'pull_request' }}
jobs:
  # The steps of `make ci`. The browser tests need the native build, so they share its job.
  lint:
    runs-on: ubuntu-24.04
    timeout-minutes: 60
    steps:
      - uses: actions/checkout@v7
      - uses: ./.github/actions/prepare
      - run: tools/test.sh format clippy lint tools
  test:
    runs-on: ubuntu-24.04
    timeout-minutes: 120
    steps:
      - uses: actions/checkout@v7
      - uses: ./.github/actions/prepare
      - run: tools/test.sh quick thorough browser docs size
  wasmtime:
    runs-on: ubuntu-24.04
    timeout-minutes: 60
    steps:
      - uses: actions/checkout@v7
      - uses: ./.github/actions/prepare
      - run: tools/test.sh wasmtime
  publish:
    needs: [lint, test, wasmtime]
    if: github.event_name == 'push'
    permissions:
      contents: read
      pages: write
      id-token: write
    uses: ./.github/workflows/publish.yml
