# Runs the tests of .ci/run for each change, and ops/test --full every night.
# A hosted runner lacks the test data from outside (CONTRIBUTING.md), so the tests that need it are listed as skipped.
name: CI

on:
  push:
    branches: [main]
  pull_request:
  schedule:
    - cron: "17 2 * * *"
  workflow_dispatch: # the same as the nightly run

permissions:
  contents: read

concurrency:
  group: ${{ github.event_name }}-${{ github.ref }}
  cancel-in-progress: ${{ github.event_name == 'pull_request' }}

jobs:
  test:
    strategy:
      fail-fast: false
      matrix:
        preset: ${{ fromJSON((github.event_name == 'push' || github.event_name == 'pull_request') && '["release"]' || '["release", "asan", "tsan", "fuzz"]') }}
        debian: [12]
        include:
          - {preset: release, debian: 13} # newer RocksDB, Abseil, Boost and PostgreSQL
    runs-on: ubuntu-24.04
    timeout-minutes: 240
    container:
      image: debian:${{ matrix.debian }}
      # Tests create network namespaces and mount small file systems.
      options: --init --privileged --shm-size=2g
    env:
      CCACHE_DIR: /var/cache/ccache
      CCACHE_MAXSIZE: 1G
      LANG: C.UTF-8
      PAXLEDGER_WERROR: "ON"
    steps:
      - name: Install what the actions need
        run: |
          apt-get update
          apt-get install --yes --no-install-recommends bzip2 ca-certificates git zstd
          git config --system --add safe.directory "$GITHUB_WORKSPACE"
      - uses: actions/checkout@v4
        with:
          fetch-depth: 0 # ops/lint compares with an old commit
          persist-credentials: false
      - uses: mamba-org/setup-micromamba@v2
        with:
          init-shell: none
          micromamba-binary-path: /usr/local/bin/micromamba
      - name: Install GCC, CMake and Node.js
        run: |
          ops/install-toolchain /opt/toolchain
          echo /opt/toolchain/bin >>"$GITHUB_PATH"
      - uses: actions/cache@v4
        with:
          path: ${{ env.CCACHE_DIR }}
          key: ccache-${{ matrix.debian }}-${{ matrix.preset }}-${{ github.sha }}
          restore-keys: ccache-${{ matrix.debian }}-${{ matrix.preset }}-
      - name: Test the change
        if: github.event_name == 'push' || github.event_name == 'pull_request'
        run: ops/test --ci
      - name: Run all tests
        if: github.event_name == 'schedule' || github.event_name == 'workflow_dispatch'
        run: ops/test --ci --full --preset ${{ matrix.preset }}
      - uses: actions/upload-artifact@v4
        if: ${{ !cancelled() }}
        with:
          name: reports-${{ matrix.debian }}-${{ matrix.preset }}
          path: build/*/tests*.xml
