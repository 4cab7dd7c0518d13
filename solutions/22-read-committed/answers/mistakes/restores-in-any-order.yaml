seen: "the transactions are restored in the order of the list"
step: 3
file: IndexSnapshot.java
replace: "new TreeMap<Long, Runnable>()"
with: "new java.util.LinkedHashMap<Long, Runnable>()"
caughtBy: IndexSnapshotCheck.order
message: "it is the last one in the log"
got: "[A 0..3, B 1..6, A 3000000000..8]"
breaks: "Nothing aborted. A consumer delivers no record of an aborted transaction."
