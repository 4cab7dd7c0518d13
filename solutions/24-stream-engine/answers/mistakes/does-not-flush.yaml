seen: "sent is taken for stored"
step: 3
file: AtLeastOnce.java
replace: "producer.flush();"
with: ""
caughtBy: AtLeastOnceCheck.storesFirst
message: "only in the producer's memory"
got: "[sent a, committed]"
breaks: "The offset. A committed offset is the one after the last record whose results are stored."
evidence: null
