seen: "The offsets are counted, but not written into the batch"
step: 2
file: Partition.java
replace: "batch.setLastOffset(endOffset() + batch.countOrNull() - 1);\n        byLastOffset.put(batch.lastOffset(), records);\n        return batch.baseOffset();"
with: "var baseOffset = endOffset();\n        byLastOffset.put(baseOffset + batch.countOrNull() - 1, records);\n        return baseOffset;"
caughtBy: FetchCheck.batches
message: "setLastOffset"
