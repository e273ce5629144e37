---
argument_specs:
  main:
    short_description: Run a scratch site for trials and tests, without root
    description:
      - Starts the Northbound and Southbound servers and C(ovn-northd) as the current user, on Unix sockets in one private directory. The site has no chassis.
      - The role installs nothing, and does not touch a deployed OVN on the same machine.
      - It sets the C(ovn_scratch_environment) fact, which you can pass as the C(environment) of tasks and roles that use the collection's modules.
      - The C(apply), C(undo), C(drift), C(overview) and C(explain) playbooks use the site if the same run imports them for this host. For separate runs, pass
        the C(inventory.yml) file in O(ovn_scratch_dir), whose path is in the C(ovn_scratch_inventory) fact.
    author: [The northbound.ovn authors (@northbound)]
    version_added: 1.0.0
    options:
      ovn_scratch_state:
        description: V(absent) stops the daemons, and removes O(ovn_scratch_dir) with all its files.
        type: str
        choices: [present, absent]
        default: present
      ovn_scratch_dir:
        description:
          - Directory for the databases, sockets and logs. It must be new, empty, or a scratch site of the current user.
          - By default, the playbooks in one directory share a site below V(~/.cache/northbound.ovn/scratch).
        type: path
      ovn_scratch_keep_running:
        description:
          - If V(false), the daemons stop when C(ansible-playbook) ends, even if it fails or is interrupted. This needs a local connection.
          - The databases remain for the next run.
        type: bool
        default: true
