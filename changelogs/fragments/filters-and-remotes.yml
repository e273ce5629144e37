---
bugfixes:
  - Port names in matches are read with their escapes. A name with a backslash or a quote no longer causes a false ``match_port_missing`` warning, and a
    match with a comment is checked for missing ports too.
  - Modules accept the remotes that ``ovn-nbctl`` accepts, including spaces around commas, the scope of an IPv6 address, ``cid:UUID``, a relative socket path
    and an omitted port. The error for a malformed remote gives the reason.
  - If ``remotes`` lists both servers of an active-backup pair, modules use the active server. If only the backup server is available, a write fails with the
    cause.
