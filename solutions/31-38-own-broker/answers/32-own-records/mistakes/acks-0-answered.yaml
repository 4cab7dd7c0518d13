seen: "A Produce with acks=0 gets a response"
step: 1
file: Broker.java
replace: "produce.acks() == 0"
with: "produce.acks() == 7"
caughtBy: ProduceCheck.acks
message: "does not wait for one"
