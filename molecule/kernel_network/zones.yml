---
# prepare.yml has recorded the connection of the host's own guest before the deployment. OVN flushes each zone that it assigns or frees.
- name: Verify that OVN neither shares nor flushes the zone of the host's firewall
  hosts: virtual
  gather_facts: false
  tasks:
    - name: Read the connections in zone 1, before the deployment and now, and the zones of OVN
      ansible.builtin.command: "{{ item }}"
      register: lab_zones
      changed_when: false # it only reads
      loop:
        - cat /var/tmp/lab-zone-1
        - conntrack --dump --zone 1 --proto tcp --output id
        - ovn-appctl -t ovn-controller ct-zone-list

    - name: Check that zone 1 still has only that connection, and that OVN has other zones
      ansible.builtin.assert:
        that:
          - lab_now | regex_findall('id=\d+') == lab_before | regex_findall('id=\d+')
          - lab_of_ovn | length > 0
          - "'1' not in lab_of_ovn"
        fail_msg: "{{ lab_zones.results | map(attribute='stdout') }}"
        quiet: true
      vars:
        lab_before: "{{ lab_zones.results[0].stdout }}"
        lab_now: "{{ lab_zones.results[1].stdout }}"
        lab_of_ovn: "{{ lab_zones.results[2].stdout | regex_findall('(?m) (\\d+)$') }}"
