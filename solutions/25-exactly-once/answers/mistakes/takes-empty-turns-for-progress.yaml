seen: "each turn without an exception resets the count"
step: 3
file: Supervisor.java
replace: "turn() > 0"
with: "turn() >= 0"
caughtBy: SupervisorCheck.givesUp
message: "an empty turn sets the count back"
breaks: "Start again. A turn that was not committed is repeated, or the program stops."
evidence: null
