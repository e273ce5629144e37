---
test:
  image: debian:trixie
  rules:
    - if: $CI_PIPELINE_SOURCE == "merge_request_event"
  variables:
    ANSIBLE_CONFIG: ansible.cfg # Ansible would ignore it in the runner's world-writable directory
  script:
    - apt-get update
    - >-
      apt-get install --yes --no-install-recommends ansible-core git openvswitch-switch ovn-central ovn-host python3-netaddr python3-openvswitch
    - ansible-galaxy collection install northbound.ovn # not on Galaxy yet: name your clone instead, as git+URL
    - work=$(mktemp -d)
    - git fetch origin "$CI_MERGE_REQUEST_TARGET_BRANCH_NAME"
    - git archive FETCH_HEAD | tar -x -C "$work"
    - >-
      ansible-playbook test.yml -e "ovn_scratch_dir=$work/.site ovn_documents=$work/documents" -e '{ovn_expectations: []}' > "$work/log"
      || echo "The target branch cannot be applied with this inventory, so all networks are listed as new." > changes.txt
    - rm -f overview.html
    - >-
      ansible-playbook test.yml -e "ovn_scratch_dir=$work/.site" -e '{ovn_expectations: []}'
      | sed -nE '/^  Page:/d; s/^  ([^ ]+: .*)/\1/p' | tee -a changes.txt
    - ansible-playbook test.yml -e "ovn_scratch_dir=$work/.site"
  artifacts:
    when: always # reviewers also need the changes if an expectation fails
    expose_as: network
    paths: [changes.txt, overview.html]
