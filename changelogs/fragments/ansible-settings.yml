---
bugfixes:
  - playbooks - work with ``ansible_become`` for all hosts, the ``free`` strategy, ``su``, a tag on their import, and without ``ovn_address``.
  - playbooks - relative paths start in the current directory, and suggested commands repeat the login and vault options.
  - ovn_controller role - the string ``false`` in ``ovn_controller_encap_unchecked`` keeps the check on.
  - deploy playbook - ignore other units that were enabled without a reload, and refresh outdated package lists with apt 3.1.
  - AWX example - surveys have no defaults, which would override the inventory.
