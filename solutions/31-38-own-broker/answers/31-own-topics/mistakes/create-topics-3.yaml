seen: "CreateTopics is offered only up to version 3"
step: 1
file: Versions.java
replace: "CREATE_TOPICS, 4"
with: "CREATE_TOPICS, 3"
caughtBy: VersionsCheck.offers
message: "Kafka Streams needs that"
