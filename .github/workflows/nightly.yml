---
# All tests, every night and before a release: CI with locked and newest tools, a job for each layer of `make test-long`, and a deployment on real Ubuntu.
name: Nightly # release.yml waits for this name
on:
  schedule:
    - cron: "17 2 * * *"
  push:
    branches: [main]
    paths: [changelogs/changelog.yaml]
  workflow_dispatch:
permissions:
  contents: read

jobs:
  ci:
    uses: ./.github/workflows/ci.yml

  # All other jobs use the locked tools. This one shows what the next `make lock` will break.
  newest:
    runs-on: ubuntu-24.04
    timeout-minutes: 180
    steps:
      - uses: actions/checkout@3d3c42e5aac5ba805825da76410c181273ba90b1 # v7.0.1
        with: {persist-credentials: false}
      - run: sudo .github/prepare-runner
      - run: sudo make lock
      - run: sudo .ci/run

  layers:
    runs-on: ubuntu-24.04
    timeout-minutes: 5
    outputs:
      long: ${{ steps.list.outputs.long }}
    steps:
      - uses: actions/checkout@3d3c42e5aac5ba805825da76410c181273ba90b1 # v7.0.1
        with: {persist-credentials: false}
      - id: list
        run: |
          layers=$(tools/test --list long)
          echo "long=$(jq --raw-input --null-input --compact-output '[inputs]' <<<"$layers")" >>"$GITHUB_OUTPUT"

  long:
    name: ${{ matrix.layer }}
    needs: layers
    runs-on: ubuntu-24.04
    timeout-minutes: 240
    strategy:
      fail-fast: false
      matrix:
        layer: ${{ fromJSON(needs.layers.outputs.long) }}
    steps:
      - uses: actions/checkout@3d3c42e5aac5ba805825da76410c181273ba90b1 # v7.0.1
        with:
          fetch-depth: 0 # previous_release deploys an earlier commit
          persist-credentials: false
      - run: sudo .github/prepare-runner
      - run: sudo make test LAYERS="$LAYER" OVN_TEST_LIMIT=12600 # it ends before the job does, which keeps the log
        env:
          LAYER: ${{ matrix.layer }}
      - uses: actions/upload-artifact@bbbca2ddaa5d8feaa63e36b76fdaad77386f024f # v7.0.0
        if: failure()
        with:
          name: logs-${{ matrix.layer }}
          path: .cache/test
          include-hidden-files: true

  # The runner itself is the host, with Ubuntu's packages, kernel and AppArmor. Ansible runs as an ordinary user with sudo.
  ubuntu:
    runs-on: ubuntu-${{ matrix.release }}
    timeout-minutes: 45
    strategy:
      fail-fast: false
      matrix:
        release: ["24.04", "26.04"] # GitHub retires its runners with 22.04
    env:
      ANSIBLE_INVENTORY: ${{ github.workspace }}/.github/ubuntu/inventory.yml
    steps:
      - uses: actions/checkout@3d3c42e5aac5ba805825da76410c181273ba90b1 # v7.0.1
        with: {persist-credentials: false}
      - name: Install the collection, as the README does
        run: |
          python3 -m venv "$RUNNER_TEMP/ansible"
          "$RUNNER_TEMP/ansible/bin/pip" install ansible
          "$RUNNER_TEMP/ansible/bin/ansible-galaxy" collection install --force .
          echo "$RUNNER_TEMP/ansible/bin" >>"$GITHUB_PATH"
      - name: Install the kernel modules, if the runner lacks them
        run: modinfo openvswitch geneve >/dev/null || { sudo apt-get update && sudo apt-get install --yes "linux-modules-extra-$(uname -r)"; }
      - run: ansible-playbook northbound.ovn.deploy
      - run: ansible-playbook .github/ubuntu/verify.yml
      - if: failure()
        run: sudo sh -c 'journalctl --no-pager --lines=500; tail -n 100 /var/log/ovn/*.log /var/log/openvswitch/*.log'
