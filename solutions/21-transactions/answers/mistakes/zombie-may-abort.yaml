seen: "an abort seems harmless, so only a commit is fenced"
step: 1
file: TransactionStateMachine.java
replace: "if (epoch != now.epoch()) {\n            return new Decision(now, Errors.PRODUCER_FENCED);\n        }\n        if (now.state() =="
with: "if (commit && epoch != now.epoch()) {\n            return new Decision(now, Errors.PRODUCER_FENCED);\n        }\n        if (now.state() =="
caughtBy: TransactionStateMachineCheck.fencedEnd
message: "the epoch is compared only for a commit"
breaks: "One producer. A producer cannot change anything once its successor has started."
evidence: |
  On Thursday, A aborted after B had started, and the answer was ok. The record that it aborted was B's.
