---
ovn_documents_repository: networks # tells its networks from those of other repositories
ovn_apply_only_own: true # no document changes the network of another team
ovn_apply_refuse_stale: true # an outdated checkout does not revert the work of a colleague
ovn_protect_running: true # a change that interrupts a running workload needs a confirmation

ovn_expectations:
  - name: the website is public
    from: internet
    to: {floating_ips: [web-1]}
    protocol: tcp
    destination_ports: [80]
    expect: allow
  - name: the website reaches its database
    from: {groups: [shop/web]}
    to: {groups: [shop/db]}
    protocol: tcp
    destination_ports: [5432]
    expect: allow
  - name: the database is private
    from: internet
    to: {groups: [shop/db]}
    protocol: tcp
    destination_ports: [22, 5432]
    expect: deny
  - name: the website reaches the CRM
    from: {groups: [shop/web]}
    to: {groups: [crm/api]}
    protocol: tcp
    destination_ports: [443]
    expect: allow
  - name: the CRM does not reach the database of the shop
    from: {groups: [crm/api]}
    to: {groups: [shop/db]}
    protocol: tcp
    destination_ports: [5432]
    expect: deny
