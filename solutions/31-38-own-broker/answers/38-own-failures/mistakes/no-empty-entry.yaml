seen: "Only the very first leader appends an empty entry"
step: 1
file: Replication.java
replace: "        propose(new byte[0]);"
with: "        if (journal.size() == 0) { propose(new byte[0]); }"
caughtBy: FailOverCheck.takesOver
message: "empty entry"
