seen: "the bytes are taken apart with the reader's schema"
step: 1
file: Framing.java
replace: "writer, reader);"
with: "reader, reader);"
caughtBy: FramingCheck.twoSchemas
message: "taken apart with the reader's schema"
breaks: "Readable. A value is decoded with the schema it was written with."
evidence: |
  The ship has sent -18 degrees, and the monitor reads 65.
