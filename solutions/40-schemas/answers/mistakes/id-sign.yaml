seen: "the bytes of the id are joined with their signs"
step: 1
file: Framing.java
replace: "ByteBuffer.wrap(value).getInt(1)"
with: "value[1] << 24 | value[2] << 16 | value[3] << 8 | value[4]"
caughtBy: FramingCheck.id
message: "its sign changes the id"
breaks: "Readable. A value is decoded with the schema it was written with."
