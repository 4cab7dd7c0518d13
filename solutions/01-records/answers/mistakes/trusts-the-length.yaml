seen: "a length from the network is used before it is compared with the bytes that are there"
step: 2
file: RecordReader.java
replace: "if (length < 0 || length > from.remaining()) {"
with: "if (length < 0 || from.position() + length > from.capacity()) {"
caughtBy: RecordCheck.wrongLengths
message: "the sum can be too large for an int"
breaks: "No length is trusted. A length is used only if that many bytes are available."
evidence: null
