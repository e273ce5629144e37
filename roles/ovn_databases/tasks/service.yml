---
- name: Restart outdated database servers
  ansible.builtin.include_tasks:
    file: restart.yml
    apply:
      tags: [always] # also under the tags of a role that uses this one
  when: inventory_hostname in __ovn_databases_plan.restarting

- name: Start the database servers, unless Pacemaker starts them
  northbound.ovn.internal_installation:
    list: "{{ __ovn_databases_list }}"
    except_parts: [backup]
    steps: [daemons, services]
