---
all:
  vars:
    ansible_user: root # or a user with sudo
    ansible_python_interpreter: /usr/bin/python3
    ovn_address: "{{ ansible_host }}" # must be an IP address

controllers:
  hosts:
    c1: {ansible_host: 192.0.2.1}
    c2: {ansible_host: 192.0.2.2}
    c3: {ansible_host: 192.0.2.3}
hypervisors:
  hosts:
    h1: {ansible_host: 192.0.2.11}
    h2: {ansible_host: 192.0.2.12}

# The roles find the hosts through these two groups.
ovn_central:
  children:
    controllers:
ovn_chassis:
  children:
    hypervisors:
