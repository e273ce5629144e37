---
breaking_changes:
  - "``make try``, ``make demo`` and the tests need Python 3.15. Install it, for example with ``uv python install 3.15``. The requirements of the collection
    itself are unchanged."
