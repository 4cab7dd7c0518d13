seen: "A member joins although it shares no protocol with the others"
step: 1
file: Group.java
replace: "sharedProtocol(asked).isEmpty()"
with: "asked.protocols().isEmpty()"
caughtBy: RebalanceCheck.protocols
message: "No plan can suit both"
