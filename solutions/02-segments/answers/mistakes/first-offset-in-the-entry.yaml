seen: "the entry gets the first offset of its batch; the index format has the last one, so the entry is taken for damaged"
step: 5
file: SegmentIndexes.java
replace: "offsets.add(header.lastOffset(), position);"
with: "offsets.add(header.baseOffset(), position);"
caughtBy: IndexCheck.sparse
message: "The entry has the batch's last offset, not its first"
got: "at 0 00 00 00 06 relativeOffset 6 ^ at 4 00 00 01 4d position 333"
breaks: "The index only says where to start. It may lack entries."
evidence: null
