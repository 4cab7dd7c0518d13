seen: "numbers are written as they are, and each negative one needs ten bytes"
step: 1
file: Varint.java
replace: "var bits = (number << 1) ^ (number >> 63);               // zig-zag"
with: "var bits = number;"
caughtBy: VarintCheck.writes
message: "Zig-zag comes first"
breaks: "Same bytes. A value has the same bytes as in Kafka, and is read as it was written. Null is not empty."
evidence: null
