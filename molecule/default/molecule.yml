---
# The rest is in .config/molecule/config.yml and inventory.yml.
ansible:
  playbooks:
    verify: verify.yml
scenario: # the check "quiet" stands for the step idempotence
  test_sequence: [destroy, create, prepare, check, converge, verify, destroy]
