lab: "01"
name: records
title: Records
packageName: minibroker.record
minutes: 110
edition: 2
changes: You write the variable-length numbers from an empty page, then read a record and compute the CRC of a batch. Writing records and reading the header are given.
learn: write readings as bytes that every Kafka client understands, and notice a changed bit
moment: An unmodified consumer reads a batch that your code has written.

steps:
  - number: 1
    title: Write small numbers in one byte
    kind: core
    minutes: 35
    file: Varint.java
    member: writeLong
    yours: true
    hints:
      - level: question
        text: |
          After zig-zag, 300 is 600, or 100 1011000 in binary. Which 7 bits are in the first byte? How does a reader know that another byte follows? And what
          is left of the number after you have written the first byte?
      - level: idea
        text: |
          Zig-zag: shift the number one bit to the left, and flip all bits if it was negative. Write: as long as more than 7 bits are left, write the
          lowest 7 with the highest bit of the byte set, and shift them out. Then write the rest. Read: byte number i has the bits from 7 * i on. A byte whose
          highest bit is 0 is the last one.
      - level: code
        text: |
          zig-zag:    (number << 1) ^ (number >> 63)          and back: (bits >>> 1) ^ -(bits & 1)
          writeLong:  while ((bits & ~0x7f) != 0) { buffer.put((byte) (bits & 0x7f | 0x80)); bits >>>= 7; }
                      buffer.put((byte) bits);
          reading:    for (int i = 0; i < mostBytes; i++) { var next = buffer.get(); bits |= (long) (next & 0x7f) << (7 * i); ... }
                      after the loop: throw new IllegalArgumentException(...)

  - number: 2
    title: Read a record
    kind: core
    minutes: 25
    file: RecordReader.java
    member: readFields
    hints:
      - level: question
        text: |
          A key's length is 63, but the record has only 8 bytes left. After them, the next record begins. What is in your key if you trust the 63?
      - level: idea
        text: |
          `frame` holds exactly one record. `take` is the only method that removes bytes from it, so only `take` must check a length. At the end of
          readFields, the frame must be empty.
      - level: code
        text: |
          take:          if (length < 0 || length > from.remaining()) throw malformed("...", null);
                         var taken = from.slice(from.position(), length); from.position(from.position() + length); return taken;
          readNullable:  var length = Varint.readInt(frame); return length == -1 ? null : take(frame, length, what);
          readFields:    frame.get(); Varint.readLong(frame); Varint.readInt(frame); readNullable(frame, "key"); ...

  - number: 3
    title: Notice a changed bit
    kind: core
    minutes: 20
    file: BatchValidator.java
    member: inspect
    hints:
      - level: question
        text: |
          You want to compute the CRC of as many bytes as the header says. What must you know before that? And before you read the header?
      - level: idea
        text: |
          inspect: are 61 bytes there? Then read the header, and ask `frame`. Only if it returns "whole" is the entire batch there. Then compute the CRC and
          ask `content`. crcOf: a duplicate of the buffer has its own position and limit.
      - level: code
        text: |
          inspect: var header = BatchHeader.read(buffer, position); var frame = frame(header, limit - position);
                   return frame.isWhole() ? content(header, crcOf(buffer, position, header.sizeInBytes())) : frame;
          crcOf:   var covered = buffer.duplicate(); covered.limit(position + sizeInBytes).position(position + BatchFormat.ATTRIBUTES);
                   var crc = new CRC32C(); crc.update(covered); return (int) crc.getValue();

  - number: 4
    title: Let the broker's clock count
    kind: stretch
    minutes: 15
    file: BatchStamp.java
    member: logAppendTime
    hints:
      - level: question
        text: |
          A batch has 500 records. How many bytes must change for all of them to have the broker's time?
      - level: idea
        text: |
          The attributes have a bit that tells readers to use maxTimestamp for each record. So set the bit and maxTimestamp. The CRC covers both fields; recompute it
          afterwards.
      - level: code
        text: |
          buffer.putShort(position + BatchFormat.ATTRIBUTES, (short) (attributes | BatchFormat.LOG_APPEND_TIME_BIT));
          buffer.putLong(position + BatchFormat.MAX_TIMESTAMP, timestampMs);
          crc(buffer, position, sizeInBytes);

breaks:
  main: minibroker.record.ItBreaks
  mistake: null
