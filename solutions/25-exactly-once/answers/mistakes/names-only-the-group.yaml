seen: "older examples pass only the name of the group"
step: 1
file: ExactlyOnce.java
replace: "consumer.groupMetadata()"
with: "new org.apache.kafka.clients.consumer.ConsumerGroupMetadata(\"energy\")"
caughtBy: ExactlyOnceCheck.namesGeneration
message: "It changes with each rebalance"
breaks: "One owner. Only the current owner of a partition can commit for it."
evidence: null
