---
minor_changes:
  - ovn_pki role - ``ovn_pki_ca_copies`` keeps the CA on every central host.
  - health playbook - report what the loss of any one host would break, and machines that answer for a router's public address.
  - playbooks - an operation that fails ends with the state of the site and the next step.
bugfixes:
  - deploy and rotate_certificates playbooks - a failed step ends the run even if another host was unreachable before.
  - capture playbook - exit with 4 if the chassis is unreachable.
  - remove_chassis playbook - use any central host that responds.
  - explain playbook - name a tunnel address on a bridge port, a foreign route to the uplink, and a destination behind a peer's workload.
