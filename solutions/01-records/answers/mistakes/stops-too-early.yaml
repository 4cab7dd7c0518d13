seen: "a mask of 16 bits ended numbers too early, and records of certain sizes could not be sent (ruby-kafka, pull request 684)"
step: 1
file: Varint.java
replace: "(bits & ~LOWEST_7_BITS) != 0"
with: "bits > LOWEST_7_BITS"
caughtBy: VarintCheck.writes
message: "Java treats it as a negative number"
breaks: "Same bytes. A value has the same bytes as in Kafka, and is read as it was written. Null is not empty."
evidence: null
