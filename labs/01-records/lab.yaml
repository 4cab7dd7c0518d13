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
          Zig-zag encoding turns 300 into 600, or 100 1011000 in binary. Which 7 bits are in the first byte? How does a reader
          know that another byte follows? And what is left of the number after you have written the first byte?
      - level: idea
        text: |
          For zig-zag, shift the number one bit to the left, and flip all its bits if it was negative. To write it, repeat while
          more than 7 bits are left: write the lowest 7 with the byte's top bit set, and shift them out. Then write the rest. When
          you read, byte i holds the bits starting at 7 * i, and a byte whose top bit is 0 is the last one.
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
          A key's length is 63, but the record has only 8 bytes left before the next record begins. What ends up in your key if
          you trust the 63?
      - level: idea
        text: |
          `frame` holds exactly one record. take() is the only method that removes bytes from it, so only take() needs to check a
          length. At the end of readFields(), the frame must be empty.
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
          You want to compute the CRC over as many bytes as the header specifies. What must you check before you do that? And
          before you read the header?
      - level: idea
        text: |
          In inspect(), first check that at least 61 bytes are available. Then read the header and call frame(). The entire batch
          is there only if the result is "whole"; in that case, compute the CRC and call content(). In crcOf(), use a duplicate of
          the buffer, which has its own position and limit.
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
          One bit in the attributes tells readers to use maxTimestamp for every record, so set that bit and maxTimestamp. The CRC
          covers both fields, so recompute it afterwards.
      - level: code
        text: |
          buffer.putShort(position + BatchFormat.ATTRIBUTES, (short) (attributes | BatchFormat.LOG_APPEND_TIME_BIT));
          buffer.putLong(position + BatchFormat.MAX_TIMESTAMP, timestampMs);
          crc(buffer, position, sizeInBytes);

breaks:
  main: minibroker.record.ItBreaks
  mistake: null
