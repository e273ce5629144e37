---
bugfixes:
  - explain - do not fail if large packets get lost and only the sender's own connection gets an answer.
  - explain - do not attribute a loss in a tunnel to a backend that has no port.
  - explain - report the fault of a chassis also if the name of another faulty chassis ends with its name.
  - apply - quote the owner in the command that the rollback report suggests.
