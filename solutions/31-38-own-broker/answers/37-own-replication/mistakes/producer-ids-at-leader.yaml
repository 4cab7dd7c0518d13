seen: "Only the leader gives out producer ids"
step: 2
file: Redirect.java
replace: "FIND_COORDINATOR, INIT_PRODUCER_ID"
with: "FIND_COORDINATOR"
caughtBy: RedirectCheck.redirects
message: "InitProducerId to any node"
