seen: "the partition was negative if the hash was the smallest int (Sarama, pull request 709)"
step: 2
file: KeyPartitioner.java
replace: "(murmur2(key) & Integer.MAX_VALUE) % partitions"
with: "Math.abs(murmur2(key)) % partitions"
caughtBy: KeyCheck.containers
message: "Integer.MIN_VALUE stays negative"
breaks: "Same key, same partition. All producers choose the same partition for a key, as long as the number of partitions stays the same."
evidence: null
