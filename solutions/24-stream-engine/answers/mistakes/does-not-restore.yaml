seen: "a new store is expected to restore itself"
step: 1
file: Task.java
replace: "store.restore(changelogs);"
with: ""
caughtBy: TaskCheck.restores
message: "a store that was not restored"
breaks: "Restored. A task has read its changelog before it processes a record."
evidence: |
  Partition 1 of the changelog has storm = 2, but instance b continues with storm = 1.
