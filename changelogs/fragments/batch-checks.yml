---
bugfixes:
  - topology - with ``batch``, the whole document is checked before the first transaction, and a percentage in ``prune_limit`` refers to the rows before the
    task. The rows of the batches counted as rows of the owner, so a wrong document could remove a network, and a refused one was partly written.
