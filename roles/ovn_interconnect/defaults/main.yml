---
# The name of this site among all sites.
ovn_interconnect_zone: ""

# Set absent to remove the site from the interconnection.
ovn_interconnect_state: present

# The hosts of the interconnection databases. A site without the group ovn_interconnect sets their addresses.
ovn_interconnect_addresses: "{{ groups['ovn_interconnect'] | default([]) | northbound.ovn.internal_host_addresses(hostvars, serving=true) }}"

# The CA certificates of all sites, as texts, if the sites have different CAs.
ovn_interconnect_ca_certs: []

# Options of NB_Global, by default to exchange the routes of all sites.
ovn_interconnect_options: {ic-route-adv: true, ic-route-learn: true}

# Whether a chassis has tunnels to other sites.
ovn_interconnect_gateway: "{{ ovn_controller_gateway | default(false) }}"

# Recreate lost databases from the newest backup.
ovn_interconnect_restore: false
