seen: "the consumer that knows the end also reads the records"
step: 2
file: CommittedChangelogs.java
replace: "committed.assign("
with: "var committed = uncommitted;\n        committed.assign("
caughtBy: ChangelogsCheck.skipsAborted
message: "does not skip aborted records"
breaks: "Committed state. A restored store contains all committed changes and no others."
evidence: |
  The total 120 was aborted, but the next one is 140. So the new engine has restored the aborted change, and added 20 again.
