---
# The condition of a block whose hosts must all stop at the first failure. With ansible-core 2.16, the other hosts would finish a block that has a `rescue`,
# despite any_errors_fatal. The block must not contain another `rescue`.
__ovn_no_host_has_failed: >-
  {{ ansible_version.full is version('2.17', '>=')
     or '__ovn_no_host_has_failed' not in ansible_play_hosts | map('extract', hostvars) | map(attribute='ansible_failed_task.when', default=[]) | flatten }}
