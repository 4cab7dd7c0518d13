lab: "32"
name: own-records
title: Records in, records out
packageName: ownbroker
minutes: 170
taskMinutes: 85
learn: "store batches in partitions, and give them to consumers"
moment: "An unmodified producer and consumer exchange 3000 readings through your broker."

steps:
  - number: 1
    title: Take records
    kind: core
    minutes: 60
    taskMinutes: 25
    file: Topics.java, Partition.java
    hints:
      - level: question
        text: |
          Each batch arrives with the base offset 0. Who knows the real one, and where must it be written so that a consumer sees it?
      - level: idea
        text: |
          A partition is a list of batches and the next offset. Check the CRC, write the offset into the batch, and keep the bytes as they are. Catch errors for
          each partition separately. With acks=0, do all that, and write no response.
      - level: code
        text: |
          var records = (MemoryRecords) partitionData.records();
          var batch = records.batches().iterator().next();
          batch.ensureValid();                                                   // throws CorruptRecordException
          batch.setLastOffset(endOffset + batch.countOrNull() - 1);
          endOffset = batch.lastOffset() + 1;
          result.setIndex(index).setBaseOffset(batch.baseOffset());
          InitProducerId:  new InitProducerIdResponseData().setProducerId(aNewId)

  - number: 2
    title: Give them back
    kind: core
    minutes: 55
    taskMinutes: 25
    file: ReadRequests.java, Partition.java
    hints:
      - level: question
        text: |
          A consumer asks for offset 3, and the batch with the offsets 2 to 4 is compressed. What do you send?
      - level: idea
        text: |
          Find the first batch whose last offset is not below the requested offset. Copy it and the following ones into one buffer. The high watermark
          is the end offset of the partition. ListOffsets has three cases: the beginning, the end, and a search by time, which you may refuse.
      - level: code
        text: |
          var bytes = ByteBuffer.allocate(sumOfSizes);
          for (var batch : chosen) bytes.put(batch.buffer());
          new FetchResponseData.PartitionData().setPartitionIndex(index).setHighWatermark(endOffset).setLastStableOffset(endOffset)
              .setRecords(MemoryRecords.readableRecords(bytes.flip()))
          ListOffsets:  if (timestamp == -2) result.setOffset(0);  else if (timestamp == -1) result.setOffset(endOffset);
                        else result.setErrorCode(Errors.UNSUPPORTED_FOR_MESSAGE_FORMAT.code());

  - number: 3
    title: Keep the limits
    kind: core
    minutes: 35
    taskMinutes: 20
    file: ReadRequests.java, Partition.java
    hints:
      - level: question
        text: |
          A consumer has room for 100 bytes, and the next batch has 1,000. What happens if you send nothing?
      - level: idea
        text: |
          Count the bytes of the response so far. A partition may use the smaller of its own limit and what is left of the response. As long as the response is
          empty, the next batch goes in whatever its size.
      - level: code
        text: |
          var room = Math.min(partition.partitionMaxBytes(), request.maxBytes() - sizeSoFar);
          for each batch:  if (batch.sizeInBytes() > room - size && !(sizeSoFar == 0 && size == 0)) break;
