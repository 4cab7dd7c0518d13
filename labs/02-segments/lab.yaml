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
          Which numbers must the object remember between two calls of next()? And what is the smallest number of bytes that must
          be left before you may read a header?
      - level: idea
        text: |
          Three fields describe where you are: the current header, its position, and the position after its batch. In next(), first
          ask two questions: are 61 bytes left? Does the whole batch fit? If either answer is no, return false. Change the fields
          only after that.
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
          The index has entries for the offsets 39 and 69. You are looking for 45. Why can the scan not start at the entry for 69?
      - level: idea
        text: |
          Binary search with two bounds. The keys of all entries up to `low` are not greater than the wanted key; the keys of all
          entries from `high` on are greater. Start with low = -1 and high = count(), so that both are true. Halve until the bounds
          are neighbours. In walkTo, return at the first batch whose last offset is at least the wanted one.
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
          Your loop from step 1 stops at an incomplete batch. Which batches does it visit although they are damaged?
      - level: idea
        text: |
          forEachSound is the loop from step 1 with a second condition: continue only while isSound returns true for the batch.
          recover calls it. For each batch: takeIn, then the visitor. After the loop: remove the tail, set needsRecovery to false,
          and return the number of removed bytes.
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
          The disk is full after 25 bytes of a batch. How long is the file now, and how long should it be?
      - level: idea
        text: |
          Call cutTail() twice: before the write, because an earlier attempt may have left bytes, and after a failed write, because
          this one has. Then throw the exception again. If the second cutTail() fails as well, still throw the first exception.

  - number: 5
    title: Fill the index
    kind: stretch
    minutes: 20
    file: SegmentIndexes.java
    member: add
    hints:
      - level: question
        text: |
          Two things happen in add. One of them happens for every batch, the other for only a few. Which is which?
      - level: idea
        text: |
          Always: if the batch's largest timestamp is greater than maxTimestamp, remember it, and the batch's last offset. Only if the
          batch starts more than indexIntervalBytes after offsets.lastPosition(), and the index is not full: add one entry to each index.

breaks:
  main: minibroker.segment.ItBreaks
  mistake: null
