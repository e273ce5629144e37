---
# The other settings are in .config/molecule/config.yml and inventory.yml.
ansible:
  playbooks:
    create: ../kernel/create.yml
    prepare: prepare.yml
    verify: verify.yml
