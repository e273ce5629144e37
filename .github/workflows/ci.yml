---
# The tests of .ci/run for each change, and the sanity tests and our workarounds on each supported release of ansible-core.
name: CI
on:
  push:
    branches: [main]
  pull_request:
  workflow_call: # by nightly.yml
permissions:
  contents: read

jobs:
  test:
    runs-on: ubuntu-24.04
    timeout-minutes: 180
    steps:
      - uses: actions/checkout@3d3c42e5aac5ba805825da76410c181273ba90b1 # v7.0.1
        with: {persist-credentials: false}
      - run: sudo .github/prepare-runner
      - run: sudo .ci/run
      - uses: actions/upload-artifact@bbbca2ddaa5d8feaa63e36b76fdaad77386f024f # v7.0.0
        if: failure()
        with:
          name: logs
          path: .cache/test
          include-hidden-files: true

  sanity:
    runs-on: ubuntu-24.04
    timeout-minutes: 60
    strategy:
      fail-fast: false
      matrix:
        ansible-core: ["2.16", "2.17", "2.18", "2.19", "2.20", "2.21", "2.22"]
    steps:
      - uses: actions/checkout@3d3c42e5aac5ba805825da76410c181273ba90b1 # v7.0.1
        with: {persist-credentials: false}
      - uses: actions/setup-python@5fda3b95a4ea91299a34e894583c3862153e4b97 # v7.0.0
        with:
          python-version: |
            3.9
            3.12
            3.13
      - run: tools/bootstrap ci
      - run: tools/env tools/sanity ${{ matrix.ansible-core }}
      - run: |
          # shellcheck disable=SC2016 # tools/env sets the variable
          tools/env sh -c 'OVN_ANSIBLE_CORES=$OVN_CACHE/venv-${{ matrix.ansible-core }} pytest tests/integration/task/test_ansible_internals.py'
