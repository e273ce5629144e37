---
breaking_changes:
  - >-
    network - after a database error, the message and ``failure.object`` name ``network NAME`` instead of ``topology``. If a playbook tests for that word,
    test ``failure.code`` instead.
  - >-
    topology, document lookup, apply and drift - a YAML file is rejected if it is nested more than 100 levels deep, or if its aliases expand to a very large
    amount of text. Such files could crash the module or exhaust the memory. Write the values instead of the aliases.
bugfixes:
  - >-
    Modules and playbooks reconnect until their timeout if a database connection breaks during a read or a wait, as in a restart or a leader election. A
    single remote that refuses the first connection still fails immediately.
  - trace_info, path_info and reachability - a broken Southbound connection no longer fails ``ovn-trace``, or is reported as a crash that the packet caused.
  - A task continues with the new leader of a cluster if the old one hangs.
  - A task no longer fails if the server is still starting, or if planning takes longer than the server's inactivity probe.
  - The error for a full database disk includes a remedy.
  - Suggested commands pass names with spaces, quotes or braces to Ansible unchanged. Ansible could cut such a name, or evaluate it as a template.
  - >-
    apply - a database restart or a leader election no longer rolls back a correct change, or leaves an untested one in effect. If a test cannot run, the
    message says so, instead of reporting a failed test.
  - apply - the run succeeds if another run has just written the same change.
