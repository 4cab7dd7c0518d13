seen: "appended creates an entry for a new producer, but does not put it into the map"
step: 2
file: ProducerState.java
replace: "producers.computeIfAbsent(batch.producerId(), ProducerEntry::new)"
with: "producers.getOrDefault(batch.producerId(), new ProducerEntry(batch.producerId()))"
caughtBy: ProducerStateCheck.oneProducer
message: "must-log"
breaks: "Once. A producer's batch never appears in the log twice."
