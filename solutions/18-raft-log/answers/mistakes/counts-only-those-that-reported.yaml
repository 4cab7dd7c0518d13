seen: "the middle of the offsets that are known"
step: 1
file: LeaderState.java
replace: "get(voters.size() / 2)"
with: "get((int) longestFirst.stream().filter(end -> end != UNKNOWN).count() / 2)"
caughtBy: LeaderStateCheck.ofThree
message: "one voter is enough"
breaks: "A majority. A leader commits only records that more than half of all voters have on disk."
evidence: "Node 2 commits its first record while the other logs are empty."
