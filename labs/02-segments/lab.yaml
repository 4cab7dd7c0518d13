lab: "02"
name: segments
title: Segments
packageName: minibroker.segment
minutes: 115
learn: read a file of batches, find any offset in it, and repair it after a crash
moment: A Kafka client writes 500 readings, and the broker is killed. It repairs its file, and all 500 readings are still there.

steps:
  - number: 1
    title: Walk from header to header
    kind: core
    minutes: 30
    file: HeaderScan.java
    yours: true
    member: next
    hints:
      - level: question
        text: |
          Which numbers must the object remember between calls to next()? And how many bytes must be left before you can safely
          read a header?
      - level: idea
        text: |
          Three fields describe where you are: the current header, its position, and the position after its batch. In next(),
          first check two things: are at least 61 bytes left, and does the whole batch fit? If either answer is no, return false.
          Update the fields only after both checks have passed.
      - level: code
        text: |
          var left = end - nextPosition;
          if (left < BatchFormat.HEADER_BYTES) return false;
          var candidate = file.headerAt(nextPosition);
          if (!BatchValidator.frame(candidate, left).isWhole()) return false;
          Then: header, position, nextPosition, in this order.

  - number: 2
    title: Find an offset
    kind: core
    minutes: 25
    file: SparseIndex.java
    member: floor
    hints:
      - level: question
        text: |
          The index has entries for offsets 39 and 69, and you're looking for 45. Why can't the scan start at the entry for 69?
      - level: idea
        text: |
          Use a binary search with two bounds. Every entry up to `low` has a key less than or equal to the one you want, and every
          entry from `high` on has a greater key. Start with low = -1 and high = count(), so that both statements hold, and halve
          the range until the bounds are adjacent. In walkTo(), return at the first batch whose last offset is at least the one
          you want.
      - level: code
        text: |
          while (high - low > 1) {
              var middle = (low + high) >>> 1;
              if (key(middle) <= key) low = middle; else high = middle;
          }
          return low;

          walkTo:  while (scan.next()) if (scan.header().lastOffset() >= offset) return scan.position();
                   throw noBatchFor(offset, scan);

  - number: 3
    title: Cut off the torn tail
    kind: core
    minutes: 30
    file: Segment.java
    member: forEachSound
    hints:
      - level: question
        text: |
          Your loop from step 1 stops at an incomplete batch. Which damaged batches does it still visit?
      - level: idea
        text: |
          forEachSound() is the loop from step 1 with a second condition: continue only while isSound() returns true for the
          batch. recover() uses it to pass each batch to takeIn() and then to the visitor. After the loop, cut off the tail, set
          needsRecovery to false, and return the number of bytes removed.
      - level: code
        text: |
          while (scan.next() && batches.isSound(scan.header(), reader.crcOf(scan.header(), scan.position()))) {
              each.visit(scan.header(), scan.position());
          }

          recover:  forEachSound(batches, (header, position) -> { takeIn(header, position); visitor.visit(header, position); });
                    var cut = batches.cutTail(); needsRecovery = false; return cut;

  - number: 4
    title: Append when the disk is full
    kind: stretch
    minutes: 20
    file: BatchFile.java
    member: append
    hints:
      - level: question
        text: |
          The disk fills up after 25 bytes of a batch have been written. How long is the file now, and how long should it be?
      - level: idea
        text: |
          Call cutTail() twice: before the write, because an earlier attempt may have left bytes behind, and after a failed write,
          to remove what this attempt left. Then rethrow the exception. If the second cutTail() fails as well, still throw the
          first exception.

  - number: 5
    title: Fill the index
    kind: stretch
    minutes: 20
    file: SegmentIndexes.java
    member: add
    hints:
      - level: question
        text: |
          add() does two things, one for every batch and the other for only a few. Which is which?
      - level: idea
        text: |
          If a batch's largest timestamp is greater than maxTimestamp, always remember it, along with the batch's last offset. Add
          an entry to each index only if the batch starts more than indexIntervalBytes after offsets.lastPosition() and the index
          isn't full.

breaks:
  main: minibroker.segment.ItBreaks
  mistake: null
