seen: "A member expires while its JoinGroup is held"
step: 2
file: Group.java
replace: "!member.isWaiting && "
with: ""
caughtBy: SilenceCheck.duringRebalance
message: "while you hold its JoinGroup"
