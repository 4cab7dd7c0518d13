seen: "the result is true, although no batch is left"
step: 3
file: ProducerEntry.java
replace: "return !kept.isEmpty();"
with: "return true;"
caughtBy: RemovedBatchesCheck.none
message: "the log may have older ones"
breaks: "It goes on. A producer that makes no mistake can send its next batch, and repeat those without an acknowledgement."
