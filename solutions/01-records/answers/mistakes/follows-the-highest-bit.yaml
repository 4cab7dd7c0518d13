seen: "a number was read as long as its bytes said that another one follows, beyond the end of the record (kafkajs, issue 1793)"
step: 1
file: Varint.java
replace: "i < mostBytes"
with: "i < MOST_BYTES_OF_A_LONG"
caughtBy: VarintCheck.tooLong
message: "readInt has the limit of a long"
breaks: "No length is trusted. A length is used only if that many bytes are available."
evidence: null
