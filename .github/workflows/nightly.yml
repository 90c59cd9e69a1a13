name: Nightly
on:
  schedule:
    - cron: "17 3 * * *"
  workflow_dispatch:
permissions:
  contents: read
jobs:
  test-all:
    runs-on: ubuntu-24.04
    timeout-minutes: 240
    steps:
      - uses: actions/checkout@v7
      - uses: ./.github/actions/prepare
      - run: make test-all
  fuzz:
    runs-on: ubuntu-24.04
    timeout-minutes: 60
    steps:
      - uses: actions/checkout@v7
      - uses: ./.github/actions/prepare
      - run: make fuzz
        env:
          # Other inputs every night, and the same ones when a failed run is repeated.
          FUZZ_SEED: ${{ github.run_number }}
  other-programs:
    runs-on: ubuntu-24.04
    timeout-minutes: 120
    steps:
      - uses: actions/checkout@v7
      - uses: ./.github/actions/prepare
      - run: make test-itf test-docs
  macos:
    runs-on: macos-15
    timeout-minutes: 60
    steps:
      - uses: actions/checkout@v7
      - uses: ./.github/actions/prepare
      - run: rustup toolchain install --no-self-update
      - run: make test
  # The tests start shell scripts, so Windows only compiles what a release has.
  windows:
    runs-on: windows-2025
    timeout-minutes: 60
    steps:
      - uses: actions/checkout@v7
      - uses: ./.github/actions/prepare
      - run: rustup toolchain install --no-self-update
      - run: cargo check --locked --features wasmtime
