---
bugfixes:
  - The ``take_over`` playbook no longer fails with "Can't mix absolute and relative paths" if a daemon on a host has a relative ``--unixctl`` path. It
    also finds relative database files, sockets, TLS files and configuration files, and the default database of ``ovsdb-server``.
