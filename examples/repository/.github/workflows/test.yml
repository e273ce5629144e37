---
name: Test the network

on: [pull_request]

permissions:
  contents: read

jobs:
  test:
    runs-on: ubuntu-latest
    steps:
      - uses: actions/checkout@v7
      - shell: bash
        run: |
          sudo apt-get update
          sudo apt-get install --yes --no-install-recommends openvswitch-switch ovn-central ovn-host
          pipx install ansible-core
          pipx inject ansible-core ovs netaddr
          ansible-galaxy collection install northbound.ovn # not on Galaxy yet: name your clone instead, as git+URL
          work=$(mktemp -d)
          git fetch origin "$GITHUB_BASE_REF"
          git archive FETCH_HEAD | tar -x -C "$work"
          ansible-playbook test.yml -e "ovn_scratch_dir=$work/.site ovn_documents=$work/documents" -e '{ovn_expectations: []}' > "$work/log" ||
            echo "The target branch cannot be applied with this inventory, so all networks are listed as new." > changes.txt
          rm -f overview.html
          ansible-playbook test.yml -e "ovn_scratch_dir=$work/.site" -e '{ovn_expectations: []}' |
            sed -nE '/^  Page:/d; s/^  ([^ ]+: .*)/\1/p' | tee -a changes.txt
          ansible-playbook test.yml -e "ovn_scratch_dir=$work/.site"
      - uses: actions/upload-artifact@v7
        if: always() # reviewers also need the changes if an expectation fails
        with:
          name: network
          path: |
            changes.txt
            overview.html
