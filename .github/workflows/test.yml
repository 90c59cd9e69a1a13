name: Test
on:
  push:
    branches: [main]
  pull_request:
permissions:
  contents: read
concurrency:
  group: test-${{ github.ref }}
  cancel-in-progress: true
env:
  CARGO_INCREMENTAL: 0
jobs:
  # The steps of `make test`. The browser tests need the native build, so they share its job.
  lint:
    runs-on: ubuntu-latest
    timeout-minutes: 60
    steps:
      - uses: actions/checkout@v6
      - uses: ./.github/actions/prepare
      - run: tools/test.sh format clippy lint tools
  test:
    runs-on: ubuntu-latest
    timeout-minutes: 60
    steps:
      - uses: actions/checkout@v6
      - uses: ./.github/actions/prepare
      - run: tools/test.sh native browser docs size
  wasmtime:
    runs-on: ubuntu-latest
    timeout-minutes: 60
    steps:
      - uses: actions/checkout@v6
      - uses: ./.github/actions/prepare
      - run: tools/test.sh wasmtime
  oldest-rust:
    runs-on: ubuntu-latest
    timeout-minutes: 30
    steps:
      - uses: actions/checkout@v6
      - uses: ./.github/actions/prepare
      - name: The code compiles with the rust-version of Cargo.toml
        run: |
          version=$(awk -F'"' '/^rust-version = / { print $2; exit }' Cargo.toml)
          rustup toolchain install "${version:?}" --profile minimal --target wasm32-unknown-unknown
          cargo "+$version" check --locked --workspace
          cargo "+$version" check --locked --package splitbrain-page --target wasm32-unknown-unknown
