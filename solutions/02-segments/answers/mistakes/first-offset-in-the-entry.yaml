seen: "the entry gets the first offset of its batch; the index format has the last one, so the entry is taken for damaged"
step: 5
file: SegmentIndexes.java
replace: "offsets.add(header.lastOffset(), position);"
with: "offsets.add(header.baseOffset(), position);"
caughtBy: IndexCheck.sparse
message: "the first offset of its batch"
breaks: "The index only says where to start. It may lack entries."
evidence: null
