seen: "A member that joins again keeps its old subscription"
step: 1
file: Group.java
replace: "member.request = asked;"
with: "member.request = member.request == null ? asked : member.request;"
caughtBy: RebalanceCheck.changes
message: "replaces the subscription"
