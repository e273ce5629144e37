---
# The rest is in .config/molecule/config.yml and inventory.yml.
ansible:
  playbooks:
    converge: converge.yml
    verify: verify.yml
