seen: "Metadata names no controller"
step: 2
file: MetadataRequests.java
replace: "response.setControllerId(self.id());"
with: ""
caughtBy: MetadataCheck.itself
message: "sends CreateTopics to the controller"
