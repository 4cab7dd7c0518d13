seen: "the broker registers with the epoch that it had"
step: 3
file: BrokerRegistration.java
replace: "earlier.epoch() + 1"
with: "earlier.epoch()"
caughtBy: RegistrationCheck.newEpoch
message: "with its old epoch"
breaks: "A fresh start. A broker that restarts gives up its old roles and gets a new broker epoch."
