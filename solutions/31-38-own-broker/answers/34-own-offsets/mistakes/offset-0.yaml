seen: "A group that has never committed gets offset 0"
step: 1
file: Offsets.java
replace: "NONE = -1"
with: "NONE = 0"
caughtBy: OffsetsCheck.committed
message: "auto.offset.reset"
