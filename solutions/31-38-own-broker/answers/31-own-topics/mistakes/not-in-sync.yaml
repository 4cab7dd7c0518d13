seen: "No replica is in sync"
step: 3
file: MetadataRequests.java
replace: ".setIsrNodes(List.of(self.id()))"
with: ""
caughtBy: CreateCheck.created
message: "it is in sync"
