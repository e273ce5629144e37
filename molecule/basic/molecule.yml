---
# The other settings are in .config/molecule/config.yml and inventory.yml.
ansible:
  playbooks:
    converge: ../../examples/roles/site.yml
scenario:
  test_sequence: [destroy, create, prepare, converge, idempotence, verify, destroy]
