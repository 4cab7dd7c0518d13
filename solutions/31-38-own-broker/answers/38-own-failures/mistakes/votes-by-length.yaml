seen: "The longer journal gets the vote, whatever its last term"
task: is-newer
replace: "return lastTerm > otherEnd.termBefore();"
with: ""
message: "the longer journal lacks it"
