seen: "the elections are left to the controller"
step: 3
file: BrokerRegistration.java
replace: "LeaderElection.after(List.of(fenced), image, uncleanAllowed)"
with: "List.of(fenced)"
caughtBy: RegistrationCheck.leaves
message: "has no elections"
breaks: "A fresh start. A broker that restarts gives up its old roles and gets a new broker epoch."
evidence: "In the last line, broker 3 has restarted, and still leads in the same epoch. It has lost b in the power failure."
