seen: "sent is taken for stored"
step: 3
file: AtLeastOnce.java
replace: "producer.flush();"
with: ""
caughtBy: AtLeastOnceCheck.storesFirst
message: "does not wait for the producer"
breaks: "The right offset. The committed offset points just past the last record whose results are stored."
evidence: null
