seen: "the store has no changelog"
step: 1
file: WordCountTopology.java
replace: "Materialized.as(WordCountApplication.STORE)"
with: "Materialized.<String, Long, org.apache.kafka.streams.state.KeyValueStore<\n                org.apache.kafka.common.utils.Bytes, byte[]>>as(WordCountApplication.STORE).withLoggingDisabled()"
caughtBy: CountCheck.survives
message: "without one, it begins empty"
breaks: "Logged. Every change to the table is in its changelog."
evidence: null
