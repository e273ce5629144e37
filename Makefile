# See CONTRIBUTING.md.
.DEFAULT_GOAL := help
SHELL := /bin/bash
S ?= default
WITH_SID := OVN_SUITES='bookworm trixie sid'

.PHONY: help bootstrap lock try demo tutorial demo-host test test-releases test-long lint sanity unit integration fuzz judge molecule bench site shell clean

help:  ## list the targets
	@sed -n 's/^\([a-z-]*\):.*## /\1\t/p' $(MAKEFILE_LIST) | while IFS=$$'\t' read -r t d; do printf '  make %-14s %s\n' "$$t" "$$d"; done

bootstrap:  ## install the requirements of all other targets
	@tools/bootstrap

lock:  ## update the locked versions of the tools and collections
	@tools/bootstrap lint
	@tools/lock

try:  ## create, test and draw a network, without root or containers
	@tools/try

demo:  ## deploy OVN on containers of this machine, and show a network
	@tools/demo

tutorial:  ## open a shell in which Ansible reaches the hosts of the demo
	@tools/demo tutorial

demo-host:  ## add the host h3 to the demo
	@tools/demo host

test:  ## run the tests for every change: quick linters, unit tests, each module, one lab scenario
	@tools/test $(LAYERS)

test-releases:  ## run the rest: ansible-lint, sanity, slow tests, other releases of OVN, ansible-core and Python
	@tools/test releases

test-long:  ## test the operations of a running deployment, with traffic and faults, and repeat tests more broadly
	@tools/test long

lint:  ## run all linters
	@tools/bootstrap lint ci
	@tools/env tools/lint

sanity:  ## run ansible-test sanity on the oldest and newest ansible-core, and galaxy-importer
	@tools/bootstrap ci
	@tools/env tools/sanity

unit:  ## run the unit tests
	@tools/bootstrap unit
	@tools/env pytest -q tests/unit

integration:  ## test the modules on real daemons of all OVN releases
	@tools/bootstrap integration ci slow sid
	@$(WITH_SID) tools/env pytest -q -n auto tests/integration

fuzz:  ## compare the match checker with OVN's own parser: make fuzz MATCHES=100000
	@tools/bootstrap integration sid
	@$(WITH_SID) MATCHES=$(or $(MATCHES),25000) tools/env pytest -q tests/integration/ovn/match/test_match_oracle.py

judge:  ## compare real daemons and packets with what the collection says about random networks: make judge RELEASE=25.03 MINUTES=60
	@tools/bootstrap integration slow sid
	@$(WITH_SID) RELEASE=$(RELEASE) MINUTES=$(or $(MINUTES),10) SEED=$(SEED) tools/env pytest -q -s tests/integration/verify/test_judge.py tests/integration/manage/manifests/test_policy_judge.py

molecule: bootstrap  ## run one lab scenario: make molecule S=default
	@tools/env tools/testenv molecule test -s $(S)

bench: bootstrap  ## run the benchmarks
	@for script in tests/benchmark/bench_*.py; do tools/env python $$script; done

site:  ## build a website from the documentation
	@tools/bootstrap ci
	@tools/env tools/site

shell:  ## open a shell on a host of the demo: make shell HOST=h1
	@tools/demo shell $(HOST)

clean:  ## remove the hosts and networks of the demo
	@tools/demo clean
