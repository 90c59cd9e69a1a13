name: Prepare
description: Node, and what earlier runs have downloaded and built. The project's scripts install the rest.
runs:
  using: composite
  steps:
    - name: Build as .ci/run does, which also keeps the cache small
      shell: bash
      run: printf '%s\n' CARGO_INCREMENTAL=0 CARGO_PROFILE_DEV_CODEGEN_UNITS=4 >> "$GITHUB_ENV"
    - uses: actions/setup-node@v7
      with:
        node-version: 26
    - uses: actions/cache@v6
      with:
        path: |
          ~/.cache/splitbrain
          ~/.cargo/registry
          target
        key: ${{ runner.os }}-${{ runner.arch }}-${{ github.job }}-${{ hashFiles('Cargo.lock', 'tools/*.sh', 'tools/lib/*.sh', 'tools/lint/package-lock.json', 'rust-toolchain.toml') }}
        restore-keys: ${{ runner.os }}-${{ runner.arch }}-${{ github.job }}-
