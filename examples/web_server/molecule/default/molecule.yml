---
prerun: false
ansible:
  cfg:
    defaults:
      roles_path: ${MOLECULE_PROJECT_DIRECTORY}/..
scenario:
  test_sequence: [destroy, create, converge, idempotence, verify, destroy]
