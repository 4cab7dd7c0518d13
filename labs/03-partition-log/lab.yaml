lab: "03"
name: partition-log
title: Partition log
packageName: minibroker.log
minutes: 110
edition: 2
changes: "You write three classes instead of parts of six: find the file with an offset, decide which files may be deleted, and decide when a new one begins. Beginning a new segment, moving the log start and opening a folder after a crash are given."
learn: join many files into one log, find any offset in it, and delete the oldest files
moment: The oldest files of your log are deleted, and an unmodified consumer continues where it left off.

steps:
  - number: 1
    title: Find the file with an offset
    kind: core
    minutes: 25
    file: SegmentList.java
    member: indexOf
    hints:
      - level: question
        text: |
          The segments begin at 0, 120 and 260. Which of them contains offset 200? And which one contains 260?
      - level: idea
        text: |
          In indexOf(), start with the last segment and work backwards. The first one that begins at or before the offset contains
          it. If there is none, return 0. In add(), compare the new segment's base offset with the end of the active segment
          before you change the list.
      - level: code
        text: |
          indexOf:  for (int i = segments.size() - 1; i > 0; i--) { if (segments.get(i).baseOffset() <= offset) return i; }
                    return 0;
          add:      if (segment.baseOffset() != active().nextOffset()) throw new IllegalStateException("...");
                    segments.add(segment);

  - number: 2
    title: Decide what may be deleted
    kind: core
    minutes: 35
    file: Retention.java
    member: expired
    yours: true
    hints:
      - level: question
        text: |
          The first and third segments are too old, but the second isn't. How many files can you delete without leaving a hole in
          the log?
      - level: idea
        text: |
          Go through the segments, oldest first, and return the index of the first one that must stay. A segment must stay if it
          holds an uncommitted record. It must also stay if it isn't too old and the segments after it add up to less than
          retention.bytes, so keep track of how many bytes are left after each one.
      - level: code
        text: |
          var rest = segments.sizeBytes();       and in the loop, for each segment:  rest -= segment.sizeBytes();
          committed:  segment.nextOffset() <= offsets.highWatermark()
          too old:    settings.retentionMs() >= 0 && segment.maxTimestamp() >= 0 && nowMs - segment.maxTimestamp() > settings.retentionMs()
          enough:     settings.retentionBytes() >= 0 && rest >= settings.retentionBytes()
          if (!committed || !(tooOld || enough)) return i;          after the loop:  return segments.size();

  - number: 3
    title: Begin a new file in time
    kind: core
    minutes: 20
    file: RollRule.java
    member: isDue
    hints:
      - level: question
        text: |
          A ship has been out of contact for a year, and today it sends the whole year's readings. Which clock tells you the age
          of a segment that holds them?
      - level: idea
        text: |
          First, return false if the segment is empty. After that, there are three reasons to start a new one: the segment and the
          new batches together exceed segment.bytes, hasRoomFor() returns false, or the segment is too old. Its age is the largest
          timestamp in the new batches minus the timestamp of its first batch. If the first batch's timestamp is -1, use isOld()
          instead.
      - level: code
        text: |
          if (active.isEmpty()) return false;
          var firstMs = active.firstBatchTimestamp();
          var tooOld = firstMs >= 0 ? batches.maxTimestamp() - firstMs > maxAgeMs() : isOld(active, nowMs);
          return active.sizeBytes() + batches.sizeInBytes() > settings.segmentBytes()
              || !active.hasRoomFor(batches.sizeInBytes(), batches.nextOffset() - 1) || tooOld;

breaks:
  main: minibroker.log.ItBreaks
  mistake: null
