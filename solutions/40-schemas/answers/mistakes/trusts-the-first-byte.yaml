seen: "each value is taken for one with an id"
step: 1
file: Framing.java
replace: " || value[0] != MAGIC"
with: ""
caughtBy: FramingCheck.foreign
message: "a first byte other than 0 is not enough"
breaks: "Recognised. A tombstone stays a tombstone, and a value in another format is rejected."
