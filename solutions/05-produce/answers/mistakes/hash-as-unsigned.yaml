seen: "the highest bit of the hash was not cleared, so half of all keys had another partition than in Java (Dekaf, issue 1336)"
step: 2
file: KeyPartitioner.java
replace: "(murmur2(key) & Integer.MAX_VALUE) % partitions"
with: "Integer.remainderUnsigned(murmur2(key), partitions)"
caughtBy: KeyCheck.containers
message: "not the one that Kafka's producer chooses"
breaks: "Same key, same partition. All producers choose the same partition for a key, as long as the number of partitions stays the same."
evidence: null
