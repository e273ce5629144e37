---
minor_changes:
  - row, row_info - Boolean columns accept all words that Ansible accepts, including ``y``, ``n``, ``1`` and ``0`` in quotes.
  - topology, document lookup - A syntax error is reported with the parser's message, line and column. The hints about tabs, code fences, comments, no-break
    spaces and a second JSON document are gone.
