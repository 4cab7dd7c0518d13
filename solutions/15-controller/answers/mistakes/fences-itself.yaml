seen: "a loop over all brokers"
step: 2
file: BrokerSessions.java
replace: "id != controllerId && "
with: ""
caughtBy: SessionsCheck.itself
message: "sends no requests to itself"
got: "[200, 300]"
breaks: "In time. A broker is fenced when it has been silent for too long, and not before."
