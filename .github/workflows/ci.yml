name: CI
on:
  push:
  pull_request:
permissions:
  contents: read
jobs:
  all-tests:
    runs-on: ubuntu-latest
    # .ci/run installs Debian's packages as root, and native programs are traced.
    container:
      image: rust:1-bookworm
      options: --init --cap-add SYS_PTRACE --security-opt seccomp=unconfined
    # The limit only ends a run that hangs, so it allows for a slow runner with empty caches.
    timeout-minutes: 90
    steps:
      - uses: actions/checkout@v7
      - uses: actions/setup-node@v7
        with:
          node-version: 26
          cache: npm
      - uses: actions/setup-go@v7
        with:
          go-version: '1.27'
          cache: false
      - uses: mamba-org/setup-micromamba@v3
        with:
          init-shell: none
      # Go keys both caches by content, so an older copy is safe to use.
      - uses: actions/cache@v6
        with:
          path: |
            ~/.cache/go-build
            ~/go/pkg/mod
          key: go-${{ hashFiles('examples/**/go.sum', 'src/programs/wasm/node/**', '.ci/install-programs') }}
          restore-keys: go-
      - run: git config --global --add safe.directory '*'
      - run: .ci/run
  # These steps need only Node.
  test:
    strategy:
      fail-fast: false
      matrix:
        os: [ubuntu-latest, macos-latest, windows-latest]
    runs-on: ${{ matrix.os }}
    timeout-minutes: 45
    steps:
      - uses: actions/checkout@v7
      - uses: actions/setup-node@v7
        with:
          node-version: 26
          cache: npm
      - run: npm ci
      - run: npm test
      # Counted, not timed: to compare with the commit before.
      - run: node scripts/executed.js
        if: matrix.os == 'ubuntu-latest'
      # scenarios/planning is left out: some of its variants are meant to miss their target.
      - run: node bin/splitbrain.js run scenarios/raft scenarios/faults --reporter default --reporter json=report.json
      # Each commit fuzzes with different generated scenarios.
      - run: |
          for protocol in $(node -p "require('./dist/index.js').protocols.map(({ name }) => name).join(' ')"); do
            node bin/splitbrain.js hunt "$protocol" --time-budget 10s --name ${{ github.sha }}
          done
        if: matrix.os == 'ubuntu-latest'
      - uses: actions/upload-artifact@v7
        if: failure()
        with:
          name: report-${{ matrix.os }}
          path: report.json
          if-no-files-found: ignore
