seen: "KAFKA-2012: index files that contradicted their log stopped brokers"
step: 5
file: SegmentIndexes.java
replace: "offsets.add(header.lastOffset(), position);"
with: "offsets.add(header.lastOffset(), position + header.sizeInBytes());"
caughtBy: IndexCheck.sparse
message: "the position after its batch"
breaks: "The index only says where to start. It never points past the batch that you are looking for."
evidence: |
  Kafka's DumpLogSegments reports for the .index file that the positions do not belong to the offsets. The broker's log says again and
  again that it rebuilds this index.
