seen: "a loop over all brokers"
step: 2
file: BrokerSessions.java
replace: "id != controllerId && "
with: ""
caughtBy: SessionsCheck.itself
message: "the controller is not left out"
breaks: "On time. A broker is fenced when it has been silent for too long, and not before."
