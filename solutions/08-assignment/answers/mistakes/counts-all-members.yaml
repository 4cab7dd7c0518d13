seen: "each topic is divided by the size of the group"
step: 1
file: RangeAssignment.java
replace: "members.stream().filter(member -> member.subscribesTo(topic)).map(Member::id)"
with: "members.stream().map(Member::id)"
caughtBy: RangeCheck.subscribers
message: "even those that do not subscribe to it"
breaks: "Nothing is forgotten. After the last rebalance, each partition has a reader."
evidence: null
