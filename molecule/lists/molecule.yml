---
# The rest is in .config/molecule/config.yml and inventory.yml.
ansible:
  playbooks:
    verify: verify.yml
