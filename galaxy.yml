---
namespace: northbound
name: ovn
version: 1.0.0
readme: README.md
authors:
  - The northbound.ovn authors
description: Deploy OVN, manage its Northbound database idempotently, and operate the running system
license:
  - GPL-3.0-or-later
tags:
  - networking
  - infrastructure
  - linux
  - ovn
  - openvswitch
  - sdn
dependencies:
  community.crypto: ">=2.22.0"
# The only place for the public address of the repository. Set it before the first release: tools/archive derives all others from it.
repository: https://example.org/northbound.ovn
build_ignore:
  - .ansible
  - .cache
  - .ci
  - .config
  - .github
  - .gitignore
  - .hypothesis
  - .mypy_cache
  - .pytest_cache
  - .python-version
  - .ruff_cache
  - changelogs/.plugin-cache.yaml
  - inventory.yml # of the quick start
  - molecule
  - network.yml
  - northbound-ovn-*.tar.gz
  - shop.html
  - tests
  - tools
  - try # of make try
  - Makefile
  - pyproject.toml
