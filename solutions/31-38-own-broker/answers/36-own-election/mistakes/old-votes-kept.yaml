seen: "A candidate changes its fields without setVote"
task: check-timer
replace: "setVote(term + 1, self);"
with: "term++;\nvotedFor = self;"
message: "valid for only one term"
