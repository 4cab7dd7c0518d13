seen: "KAFKA-10533: a follower reports records that are not on its disk"
step: 3
file: FollowerRules.java
replace: "log.isForced() ? Optional.of(log.end()) : Optional.empty()"
with: "Optional.of(log.end())"
caughtBy: FollowerCheck.forcesFirst
message: "while isForced() is false"
breaks: "A majority. A leader commits only records that more than half of all voters have on disk."
evidence: "Node 1 commits *4 while it has a question mark on node 3. So it is on one disk only."
