seen: "OffsetFetch adds 1 to the committed offset"
step: 1
file: Offsets.java
replace: "(offset.committedOffset())"
with: "(offset.committedOffset() + 1)"
caughtBy: OffsetsCheck.committed
message: "the offset of monitor in readings-0"
