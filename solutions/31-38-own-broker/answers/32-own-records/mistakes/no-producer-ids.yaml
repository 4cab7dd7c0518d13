seen: "InitProducerId is not offered"
step: 1
file: Versions.java
replace: "HIGHEST.put(ApiKeys.INIT_PRODUCER_ID, 1);"
with: ""
caughtBy: ProduceCheck.offers
message: "asks for an id"
