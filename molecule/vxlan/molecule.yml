---
# The rest is in .config/molecule/config.yml and inventory.yml.
ansible:
  playbooks:
    verify: verify.yml
scenario:
  test_sequence: [destroy, create, prepare, converge, idempotence, verify, destroy]
