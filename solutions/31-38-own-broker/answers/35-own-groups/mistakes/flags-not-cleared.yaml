seen: "A JoinGroup also counts for the next rebalance"
step: 1
file: Group.java
replace: "members.values().forEach(each -> each.hasRejoined = false);"
with: ""
caughtBy: RebalanceCheck.twoRounds
message: "must wait until"
