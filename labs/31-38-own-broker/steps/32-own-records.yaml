lab: "32"
name: own-records
title: Records in, records out
packageName: ownbroker
minutes: 170
taskMinutes: 90
learn: store batches in partitions and serve them to consumers
moment: "An unmodified producer and consumer exchange 3000 readings through your broker."

steps:
  - number: 1
    title: Take records
    kind: core
    minutes: 60
    taskMinutes: 30
    file: Topics.java, Partition.java
    hints:
      - level: question
        text: |
          Every batch arrives with a base offset of 0. Who knows the real offset, and where must it be written so that a consumer
          sees it?
      - level: idea
        text: |
          A partition is a list of batches plus the next offset. Check the CRC, write the offset into the batch, and leave the
          other bytes as they are. Catch errors separately for each partition. With acks=0, do all of that but send no response.
      - level: code
        text: |
          var records = (MemoryRecords) partitionData.records();
          var batch = records.batches().iterator().next();
          batch.ensureValid();                                                   // throws CorruptRecordException
          batch.setLastOffset(endOffset + batch.countOrNull() - 1);
          keep the records;  endOffset = batch.lastOffset() + 1;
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
          A consumer asks for offset 3, which is inside a compressed batch that holds offsets 2 to 4. What do you send?
      - level: idea
        text: |
          Find the first batch whose last offset is at least the requested offset. Copy that batch and the ones after it into one
          buffer. The high watermark is the partition's end offset. ListOffsets has three cases: the beginning, the end, and a
          search by time, which you may reject.
      - level: code
        text: |
          if (offset < 0 || offset > endOffset) throw Errors.OFFSET_OUT_OF_RANGE.exception();
          var chosen = the batches with lastOffset() >= offset, in order;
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
          A consumer has room for 100 bytes, but the next batch is 1,000 bytes long. What happens if you send nothing?
      - level: idea
        text: |
          Keep count of the bytes in the response so far. Each partition may use its own limit or the space left in the response,
          whichever is smaller. While the response is still empty, add the next batch no matter how large it is.
      - level: code
        text: |
          var room = Math.min(partition.partitionMaxBytes(), request.maxBytes() - sizeSoFar);
          for each batch:  if (batch.sizeInBytes() > room - size && !(sizeSoFar == 0 && size == 0)) break;
