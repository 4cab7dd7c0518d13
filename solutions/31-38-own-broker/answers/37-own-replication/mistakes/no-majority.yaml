seen: "The leader commits what it has written itself"
step: 3
file: Replication.java
replace: "        journal.force();\n        state.notifyAll();"
with: "        journal.force();\n        commitUpTo(journal.size());"
caughtBy: MajorityCheck.majority
message: "this record is lost"
