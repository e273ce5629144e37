---
# All that the role puts on a host. docs/development/change-a-role.md describes the keys.
__ovn_northd_list:
  role: ovn_northd
  parts:
    - name: northd
      packages: "{{ __ovn_names_own.central_packages }}"
      files:
        - path: /etc/systemd/system/ovn-northd.service.d/northbound.conf
          template: ovn-northd.j2
          vars: {ovn_daemon: {command: "{{ __ovn_northd_command | flatten }}"}}
      daemons:
        - name: ovn-northd
          command: "{{ __ovn_northd_command | flatten }}"
          running: "{{ ovn_northd_state == 'present' }}"
          enabled: "{{ ovn_northd_state == 'present' }}"
          masked: "{{ ovn_northd_state != 'present' }}"

    # It uses the sockets of the host's own database servers.
    - name: watcher
      wanted: "{{ ovn_northd_state == 'present' and 'ovn_central' in group_names }}"
      files:
        - {path: /usr/local/lib/ovn-watcher, directory: true}
        - {path: /usr/local/lib/ovn-watcher/ovn_watcher, src: ovn_watcher}
        - {path: /usr/local/lib/ovn-watcher/ovn-watcher.py, src: ovn-watcher.py}
        - {path: /etc/systemd/system/ovn-watcher.service, src: ovn-watcher.service}
      services:
        - name: ovn-watcher

    - name: test_programs
      wanted: "{{ __ovn_northd_needs_test_programs }}"
      packages: "{{ __ovn_names_own.chassis_packages }}"

__ovn_northd_command:
  - /usr/bin/ovn-northd
  - -vconsole:off
  - -vsyslog:err
  - -vfile:info
  - --log-file=/var/log/ovn/ovn-northd.log
  - --pidfile=/run/ovn/ovn-northd.pid
  - "{{ ['--n-threads=' ~ ovn_northd_threads] if ovn_northd_threads | int > 1 else [] }}"
  - "{{ __ovn_northd_tls_options if ovn_northd_tls | bool else [] }}"
  - --ovnnb-db={{ ovn_northd_nb_remotes | join(',') }}
  - --ovnsb-db={{ ovn_northd_sb_remotes | join(',') }}
__ovn_northd_tls_options:
  - --private-key={{ ovn_northd_private_key }}
  - --certificate={{ ovn_northd_certificate }}
  - --ca-cert={{ ovn_northd_ca_cert }}

__ovn_northd_needs_test_programs: "{{ ovn_northd_test_programs | bool and ovn_northd_state == 'present' and 'ovn_chassis' not in group_names }}"

__ovn_northd_reached: "{{ groups['ovn_central'] | default([]) | select('in', ansible_play_batch) | list }}"
# The states of ovn-northd on the hosts that this run reaches: the second reading, or the first if there was only one.
__ovn_northd_states_now: >-
  {{ __ovn_northd_reached | map('extract', hostvars, ['__ovn_northd_later', 'stdout']) | select('defined')
     | map('regex_replace', '^Status: ', '') | list | default(__ovn_northd_states, true) }}
__ovn_northd_states: >-
  {{ __ovn_northd_reached | map('extract', hostvars, ['__ovn_daemon_status', 'stdout']) | select('defined')
     | map('regex_replace', '^Status: ', '') | list }}

# Messages about wrong variables.
__ovn_northd_complaints: "{{ __ovn_northd_rules | rejectattr('holds') | map(attribute='message') | list }}"
__ovn_northd_rules:
  - holds: "{{ ovn_northd_threads | int >= 1 and ovn_northd_threads | int <= 256 }}"
    message: ovn_northd_threads is {{ ovn_northd_threads }}, but must be between 1 and 256.
  - holds: "{{ ovn_northd_nb_remotes | length > 0 and ovn_northd_sb_remotes | length > 0 }}"
    message: >-
      ovn_northd_nb_remotes or ovn_northd_sb_remotes is empty. Add hosts to the group ovn_central, or set ovn_nb_remotes
      and ovn_sb_admin_remotes.
