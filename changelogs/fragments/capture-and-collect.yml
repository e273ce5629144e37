---
minor_changes:
  - capture - new playbook that fetches a pcap file of a workload or a gateway, found by name, and limited in time and size.
  - collect - new playbook that packs the health report, both databases, logs and the state of the hosts into one archive without keys.
  - path_info, reachability, trace_info - the option ``archive`` answers from an archive of the playbook ``collect``, without a connection to the site.
