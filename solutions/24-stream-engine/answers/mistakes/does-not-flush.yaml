seen: "sent is taken for stored"
step: 3
file: AtLeastOnce.java
replace: "producer.flush();"
with: ""
caughtBy: AtLeastOnceCheck.storesFirst
message: "does not wait for the producer"
breaks: "The offset. A committed offset is the one after the last record whose results are stored."
evidence: null
