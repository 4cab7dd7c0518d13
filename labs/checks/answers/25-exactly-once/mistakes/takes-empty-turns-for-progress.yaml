seen: "each turn without an exception resets the count"
step: 3
file: Supervisor.java
replace: "turn() > 0"
with: "turn() >= 0"
caughtBy: SupervisorCheck.givesUp
message: "An empty turn is no progress"
breaks: "Start again. After a failure, the program continues from what is committed, or it stops."
evidence: null
