seen: "Produce is offered in its newest version"
step: 1
file: Versions.java
replace: "PRODUCE, 8"
with: "PRODUCE, 13"
caughtBy: ProduceCheck.acks
message: "names topics by their ids"
