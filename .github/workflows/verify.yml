name: verify

on:
  push:
    branches: [main]
  pull_request:

permissions:
  contents: read

# A newer push makes the older run pointless.
concurrency:
  group: ${{ github.workflow }}-${{ github.ref }}
  cancel-in-progress: true

jobs:
  verify:
    name: ${{ matrix.os }}, Node ${{ matrix.node }}
    runs-on: ${{ matrix.os }}
    # Windows is slower at starting processes and at copying files.
    timeout-minutes: ${{ matrix.os == 'ubuntu-latest' && 120 || 240 }}
    strategy:
      # One red cell must not hide what the other eight would have said.
      fail-fast: false
      matrix:
        os: [ubuntu-latest, macos-latest, windows-latest]
        node: [20, 22, 24]
    steps:
      - uses: actions/checkout@v6
        with:
          # The tests of earlier releases take those from git's history.
          fetch-depth: 0
      - uses: actions/setup-node@v6
        with:
          node-version: ${{ matrix.node }}
          cache: npm
      - run: npm ci
      # The runner already has Chromium. Ubuntu only lets programs that it knows have namespaces, which bubblewrap needs.
      - if: runner.os == 'Linux'
        run: |
          sudo bash .ci/install-programs
          sudo sysctl -e kernel.apparmor_restrict_unprivileged_userns=0
      # PowerShell, the default on Windows, would swallow the two dashes, and only the quick tier would run.
      # --all also names each test that this system skips.
      - run: npm run verify "--" --full --all
