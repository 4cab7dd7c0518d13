seen: "Metadata names no controller"
step: 2
file: MetadataRequests.java
replace: ".setControllerId(cluster.leaderId())"
with: ""
caughtBy: MetadataCheck.itself
message: "sends CreateTopics to the controller"
