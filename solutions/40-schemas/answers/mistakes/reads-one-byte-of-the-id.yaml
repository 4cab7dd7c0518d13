seen: "only the last byte of the id is read"
step: 1
file: Framing.java
replace: "ByteBuffer.wrap(value).getInt(1)"
with: "value[4]"
caughtBy: FramingCheck.id
message: "only the last byte is read"
breaks: "Readable. A value is decoded with the schema it was written with."
