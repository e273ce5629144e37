---
bugfixes:
  - Port names in matches are read with their escapes. A name with a backslash or a quote no longer causes a false ``match_port_missing`` warning, and a
    match with a comment is checked for missing ports too.
