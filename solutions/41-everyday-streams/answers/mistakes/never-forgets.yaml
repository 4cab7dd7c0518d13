seen: "no row is ever deleted"
step: 3
file: SilentContainers.java
replace: "store.delete(container);"
with: ""
caughtBy: SilenceCheck.forgets
message: "never deletes a row by itself"
breaks: "Bounded. A container's row is deleted when its time to live expires."
evidence: |
  After eight days without a reading, the store still has all three rows.
