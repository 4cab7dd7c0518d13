seen: "the transactions are restored in the order of the list"
step: 3
file: IndexSnapshot.java
replace: "new TreeMap<Long, Runnable>()"
with: "new java.util.LinkedHashMap<Long, Runnable>()"
caughtBy: IndexSnapshotCheck.order
message: "called in the order of the list"
breaks: "Nothing aborted. A consumer never delivers records from an aborted transaction."
