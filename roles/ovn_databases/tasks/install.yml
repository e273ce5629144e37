---
- name: Write the CA certificate that refuses chassis
  ansible.builtin.include_role:
    name: northbound.ovn.ovn_pki
    tasks_from: restrict
    apply:
      tags: [always] # also under the tags of a role that uses this one
  vars:
    ovn_pki_ca_cert: "{{ ovn_databases_ca_cert }}"
    ovn_pki_certificate: "{{ ovn_databases_certificate }}"
    ovn_pki_private_key: "{{ ovn_databases_private_key }}"
  when: ovn_databases_tls | bool

# Our unit does not start without the file of the listeners. Until configure.yml changes them, clients connect as before.
- name: Keep the listeners of servers that another system has started
  northbound.ovn.internal_ovsdb_member:
    database: "{{ item.database }}"
    address: "{{ item.address | default(omit, true) }}"
    listeners: "{{ item.listeners }}"
  loop: "{{ (__ovn_databases_found.members | default({})).values() | selectattr('listeners') | rejectattr('has_listeners_file') }}"
  loop_control:
    label: "{{ item.database }}"

# Before the packages: their first start must not find a unit that creates a database.
- name: Write the files of the database servers
  northbound.ovn.internal_installation:
    list: "{{ __ovn_databases_list }}"
    except_parts: [backup]
    steps: [files]

- name: Install OVN's central packages
  ansible.builtin.import_role:
    name: northbound.ovn.ovn_packages
  vars:
    __ovn_packages_names: "{{ __ovn_databases_list | northbound.ovn.internal_plan('packages_of') }}"

- name: Label the ports and files of the databases for SELinux
  ansible.builtin.include_tasks: selinux.yml
  when:
    - __ovn_names_own.selinux | length > 0
    - not (ansible_check_mode and __ovn_packages_installed | default({}) is changed)
