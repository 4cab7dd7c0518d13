seen: "the store is a persistent one, as in most programs at work"
step: 1
file: WordCountTopology.java
replace: "Materialized.as(WordCountApplication.STORE)"
with: "Materialized.as(org.apache.kafka.streams.state.Stores.persistentKeyValueStore(WordCountApplication.STORE))"
caughtBy: CountCheck.countsWords
message: "need RocksDB, which the labs do not download"
breaks: "Logged. Every change to the table is in its changelog."
evidence: null
