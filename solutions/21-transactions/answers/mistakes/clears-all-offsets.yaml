seen: "a commit removes all waiting offsets"
step: 3
file: PendingCommits.java
replace: "pending.subList(0, index).clear()"
with: "pending.clear()"
caughtBy: PendingCommitsCheck.others
message: "also removes the entries after its own"
breaks: "All or nothing. What a program sends in one transaction is never partly committed and partly aborted."
