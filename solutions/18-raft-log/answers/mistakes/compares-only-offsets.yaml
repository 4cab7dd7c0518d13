seen: "the epoch that endOf() returns is not looked at"
step: 2
file: LogMatch.java
replace: "ours.epoch() == followerEnd.epoch() && "
with: ""
caughtBy: LogMatchCheck.unknownEpoch
message: "but not the epoch"
breaks: "The same records. A follower commits only records that its leader also has."
evidence: "Node 2 gets MATCHING although the leader has none of its records. Then it commits *1 and *3."
