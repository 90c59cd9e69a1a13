# Publishes what `make package` makes when a tag such as v0.2.0 arrives, with the native program for each
# system. The npm package follows if the variable PUBLISH_TO_NPM is `true`; npm has to know this workflow
# as its trusted publisher, which it can be told once a first version has been published by hand. The wheel
# follows in the same way if PUBLISH_TO_PYPI is `true`. Each upload is a job, so that it can be repeated alone.
name: Release
on:
  push:
    tags: ["v*"]
permissions:
  contents: read
jobs:
  tag:
    runs-on: ubuntu-24.04
    timeout-minutes: 5
    steps:
      - uses: actions/checkout@v7
      - name: The tag is the version in Cargo.toml
        run: |
          version=$(awk -F'"' '/^version = / { print $2; exit }' Cargo.toml)
          if [ "$GITHUB_REF_NAME" != "v$version" ]; then
            echo "error: the tag is $GITHUB_REF_NAME, but Cargo.toml has version $version" >&2
            exit 1
          fi
  test-all:
    needs: tag
    runs-on: ubuntu-24.04
    timeout-minutes: 240
    steps:
      - uses: actions/checkout@v7
      - uses: ./.github/actions/prepare
      - run: make test-all
        env:
          # The seed of `make ci`. New seeds are for the nights, where a finding holds up no release.
          TEST_SEED: 0
  page:
    needs: tag
    runs-on: ubuntu-24.04
    timeout-minutes: 120
    steps:
      - uses: actions/checkout@v7
      - uses: ./.github/actions/prepare
      - run: tools/package.sh page npm wheel offline vscode
        env:
          SPLITBRAIN_SITE: ${{ vars.SPLITBRAIN_SITE }}
      - uses: actions/upload-artifact@v7
        with:
          name: page
          path: packages
          if-no-files-found: error
  native:
    needs: page
    strategy:
      matrix:
        # Each program is built where it runs, because packaging checks its golden runs.
        include:
          # With musl, a program does not depend on the C library of the user's Linux.
          - { system: ubuntu-24.04, target: x86_64-unknown-linux-musl }
          - { system: ubuntu-24.04-arm, target: aarch64-unknown-linux-musl }
          - { system: macos-15, target: aarch64-apple-darwin }
          - { system: macos-15-intel, target: x86_64-apple-darwin }
          - { system: windows-2025, target: x86_64-pc-windows-msvc }
    runs-on: ${{ matrix.system }}
    timeout-minutes: 120
    defaults:
      run:
        shell: bash
    env:
      NATIVE_TARGET: ${{ matrix.target }}
    steps:
      - uses: actions/checkout@v7
      - uses: ./.github/actions/prepare
      - uses: actions/download-artifact@v8
        with:
          name: page
          path: offline
      - run: mv offline/splitbrain-*.html offline/splitbrain.html
      - run: rustup toolchain install --no-self-update && rustup target add "$NATIVE_TARGET"
      - name: Install a C compiler for musl, which Wasmtime needs
        if: runner.os == 'Linux'
        run: |
          sudo apt-get update && sudo apt-get install --yes musl-tools
          echo "CC_${NATIVE_TARGET//-/_}=musl-gcc" >> "$GITHUB_ENV"
      - run: tools/package.sh native
        env:
          SPLITBRAIN_PAGE: ${{ github.workspace }}/offline/splitbrain.html
      - uses: actions/upload-artifact@v7
        with:
          name: ${{ matrix.target }}
          path: packages
          if-no-files-found: error
  release:
    needs: [test-all, page, native]
    runs-on: ubuntu-24.04
    timeout-minutes: 10
    permissions:
      contents: write
    steps:
      - uses: actions/download-artifact@v8
        with:
          path: packages
          merge-multiple: true
      # A draft until it has every file. A repeat goes on with the release that it finds.
      - name: Publish on GitHub
        run: |
          gh release view "$GITHUB_REF_NAME" >/dev/null ||
            gh release create "$GITHUB_REF_NAME" --draft --verify-tag --generate-notes
          gh release upload "$GITHUB_REF_NAME" packages/* --clobber
          gh release edit "$GITHUB_REF_NAME" --draft=false
        env:
          GH_TOKEN: ${{ github.token }}
          GH_REPO: ${{ github.repository }}
  npm:
    needs: release
    if: vars.PUBLISH_TO_NPM == 'true'
    runs-on: ubuntu-24.04
    timeout-minutes: 10
    permissions:
      id-token: write
    steps:
      - uses: actions/download-artifact@v8
        with:
          name: page
          path: packages
      - uses: actions/setup-node@v7
        with:
          node-version: 26
      - name: Publish on npm, unless it has this version
        run: |
          if [ -z "$(npm view "splitbrain@${GITHUB_REF_NAME#v}" version 2>/dev/null)" ]; then
            npm publish --access public ./packages/splitbrain-*.tgz
          fi
  pypi:
    needs: release
    if: vars.PUBLISH_TO_PYPI == 'true'
    runs-on: ubuntu-24.04
    timeout-minutes: 10
    permissions:
      id-token: write
    steps:
      - uses: actions/download-artifact@v8
        with:
          name: page
          path: packages
      - run: mkdir wheels && cp packages/*.whl wheels
      - uses: pypa/gh-action-pypi-publish@release/v1
        with:
          packages-dir: wheels
          skip-existing: true
