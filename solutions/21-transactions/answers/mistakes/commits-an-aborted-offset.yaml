seen: "each marker releases the offset"
step: 3
file: PendingCommits.java
replace: "if (!isCommit)"
with: "if (false)"
caughtBy: PendingCommitsCheck.abort
message: "nobody processes their input again"
got: "offset 40"
breaks: "All or nothing. What a program sends in one transaction is never partly committed and partly aborted."
