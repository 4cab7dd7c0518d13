seen: "github.com/confluentinc/kafka-tutorials/issues/306: without names, a changed topology looks for its counts in new topics"
step: 1
file: WordCountTopology.java
replace: ".count(Materialized.as(WordCountApplication.STORE))"
with: ".count()"
caughtBy: CountCheck.hasStore
message: "Without a name, the store gets a number"
breaks: "Logged. Every change to the table is in its changelog."
evidence: null
