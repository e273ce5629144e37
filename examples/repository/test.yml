---
# Builds all networks on this machine, and tests the expectations with real packets. It needs the packages of OVN, but no access to the site.
#
#   ansible-playbook test.yml
- name: Test the networks without the site
  hosts: localhost
  gather_facts: false
  vars:
    owners: "{{ ovn_owners | default(found.files | map(attribute='path') | map('basename') | sort) }}"
    directories: "{{ ['documents/'] | product(owners) | map('join') | list }}"
    documents: "{{ dict(owners | zip(query('northbound.ovn.document', *directories))) | dict2items('owner', 'document') }}"
  tasks:
    - name: Find the directory of each owner
      ansible.builtin.find:
        paths: "{{ playbook_dir }}/documents"
        file_type: directory
      register: found

    - name: Test the expectations with real packets
      northbound.ovn.reachability:
        document: {} # an empty site
        with_earlier: "{{ documents[:-1] }}"
        with: "{{ documents[-1].document }}"
        owner: "{{ documents[-1].owner }}"
        network: "" # as in apply, a name that several networks have needs NETWORK/NAME
        expectations: "{{ ovn_expectations }}"
        answer_by: packets
        junit: network-test.xml

    - name: Show the result
      ansible.builtin.debug:
        msg: All {{ ovn_expectations | length }} expectations are met.
