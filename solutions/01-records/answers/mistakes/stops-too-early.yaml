seen: "a mask of 16 bits ended numbers too early, and records of certain sizes could not be sent (ruby-kafka, pull request 684)"
step: 1
file: Varint.java
replace: "(bits & ~LOWEST_7_BITS) != 0"
with: "bits > LOWEST_7_BITS"
caughtBy: VarintCheck.writes
message: "Java treats it as a negative number"
breaks: "Same bytes. A value is encoded exactly as in Kafka and reads back unchanged. Null and empty are different values."
evidence: null
