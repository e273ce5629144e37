---
ovn_documents_repository: networks # tells its networks from those of other repositories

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
