---
# Connection options for the Northbound, such as remotes; ovn_southbound has those for the Southbound. If empty, the modules use OVN_NB_DB and OVN_SB_DB,
# or the local sockets of a central host.
ovn_northbound: {}

# Each owner has a directory in documents/. They are applied in this order: list an owner before those that use its rows.
ovn_owners: [provider, shop]

# A run fails if it would remove more of an owner's rows than this. To allow more once, add -e ovn_apply_prune_limit=50%.
ovn_apply_prune_limit: 20%

# A run fails if a document would change the rows of another owner, or add a rule to them.
ovn_documents_refuse_templates: false

# Each change is tested in a copy of the network first, and then on the site.
ovn_expectations:
  - {name: the website answers, from: {ports: [web-1]}, to: {port_groups: [shop_web]}, protocol: tcp, destination_ports: [443], expect: allow}
  - {name: ssh is closed, from: {ports: [web-1]}, to: {port_groups: [shop_web]}, protocol: tcp, destination_ports: [22], expect: deny}
