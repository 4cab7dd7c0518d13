seen: "the shorter limit for every broker"
step: 2
file: BrokerSessions.java
replace: "(quorum.isConnected(id) ? timeoutMs : withoutConnectionMs)"
with: "withoutConnectionMs"
caughtBy: SessionsCheck.timeout
message: "gets less than timeoutMs"
breaks: "On time. A broker is fenced when it has been silent for too long, and not before."
evidence: "Broker 2 is fenced after 5 seconds. Its connection is open, so it should have 9."
