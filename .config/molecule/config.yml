---
# What every scenario shares. A scenario's molecule.yml says what else it does, and its inventory what is different.
prerun: false # the collection is the checkout itself, found by ANSIBLE_COLLECTIONS_PATH
dependency:
  name: galaxy
  enabled: false
ansible:
  executor:
    args:
      ansible_playbook:
        - --inventory=${MOLECULE_PROJECT_DIRECTORY}/molecule/resources/inventory.yml
        - --inventory=${MOLECULE_SCENARIO_DIRECTORY}/inventory.yml
  cfg:
    defaults:
      host_key_checking: false
      gathering: smart
      forks: 10
      internal_poll_interval: 0.01 # by default, each waiting playbook wakes up 1,000 times a second
    connection:
      pipelining: true
  playbooks:
    create: ../resources/playbooks/create.yml
    prepare: ../resources/playbooks/prepare.yml
    converge: ../../playbooks/deploy.yml
    destroy: ../resources/playbooks/destroy.yml
    verify: ../resources/playbooks/verify.yml
scenario:
  test_sequence: [destroy, syntax, create, prepare, converge, verify, destroy]
