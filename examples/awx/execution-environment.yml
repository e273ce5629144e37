---
# An execution environment with this collection, for ansible-builder. Jobs need it if AWX's own has an ansible-core older than 2.16, or if modules run in it.
version: 3
images:
  base_image:
    name: quay.io/centos/centos:stream9
dependencies:
  python_interpreter:
    package_system: python3.12
    python_path: /usr/bin/python3.12
  ansible_core:
    package_pip: ansible-core>=2.18
  ansible_runner:
    package_pip: ansible-runner>=2.4.3
  galaxy: collections/requirements.yml
  system:
    - openssh-clients
