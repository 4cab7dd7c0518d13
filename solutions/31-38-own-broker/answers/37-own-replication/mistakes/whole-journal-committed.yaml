seen: "A YES commits entries that were appended after the excerpt was sent"
task: on-accepted
replace: "commitUpTo(sent.end());"
with: "commitUpTo(size());"
message: "Only the leader has the third"
