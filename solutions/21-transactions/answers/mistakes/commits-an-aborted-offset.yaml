seen: "each marker releases the offset"
step: 3
file: PendingCommits.java
replace: "if (!isCommit)"
with: "if (false)"
caughtBy: PendingCommitsCheck.abort
message: "whatever isCommit is"
breaks: "All or nothing. What a program sends in one transaction is never partly committed and partly aborted."
