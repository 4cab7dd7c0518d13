seen: "numbers are written as they are, and each negative one needs ten bytes"
step: 1
file: Varint.java
replace: "var bits = (number << 1) ^ (number >> 63);               // zig-zag"
with: "var bits = number;"
caughtBy: VarintCheck.writes
message: "without zig-zag"
breaks: "Same bytes. A value is encoded exactly as in Kafka and reads back unchanged. Null and empty are different values."
evidence: |
  Kafka writes 1, -1 and 300 as 02, 01 and d8 04. Here, -1 takes ten bytes, because the numbers are written without zig-zag.
