seen: "the restore gives up after five seconds"
step: 2
file: CommittedChangelogs.java
replace: "while (committed.position(changelog) < end) {"
with: "var deadlineMs = System.currentTimeMillis() + 5_000;\n        while (committed.position(changelog) < end && System.currentTimeMillis() < deadlineMs) {"
caughtBy: ChangelogsCheck.doesNotGiveUp
message: "the loop gives up after some time"
breaks: "Committed state. A restored store contains all committed changes and no others."
evidence: null
