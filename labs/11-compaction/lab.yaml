lab: "11"
name: compaction
title: Compaction
packageName: minibroker.compaction
minutes: 115
learn: keep the last record of each key, and remove the others without losing anything
moment: An unmodified producer sends 2000 readings of five containers. Your code compacts the log, and a new consumer reads the last reading of each.

steps:
  - number: 1
    title: Choose the records that stay
    kind: core
    minutes: 40
    file: Cleaner.java
    member: remember
    yours: true
    without: [2]            # its random logs use the finished code of this step
    hints:
      - level: question
        text: |
          You see the record a=1 at offset 0. What must you know about the rest of the log before you can remove it?
      - level: idea
        text: |
          Two fields are enough: the map, and the offset at which the first pass has ended. The second pass compares the offset of a
          record with both. If the map does not have its key, there is no newer record of this key in the part that you have read.
      - level: code
        text: |
          remember:   if the record has a key, and the map has no room for it, return false and change nothing.
                      Otherwise endOffset = record.offset() + 1
          keeps:      true if record.offset() >= endOffset
                      false if it has no key, or if record.offset() < lastOffsets.get(record.key())
                      otherwise only an expired tombstone goes: record.value() != null || !tombstonesExpired

  - number: 2
    title: Keep tombstones long enough
    kind: core
    minutes: 15
    file: DeleteHorizon.java
    member: next
    hints:
      - level: question
        text: |
          This is the tenth compaction to find the tombstone. When did its clock start?
      - level: idea
        text: |
          The clock starts once: with the first compaction that removes the older records. After that, the horizon in the header never
          changes. A batch without a horizon has no expired tombstones.
      - level: code
        text: |
          next:        return stored if it is present, or if isCompacted is false; otherwise OptionalLong.of(nowMs + deleteRetentionMs)
          isExpired:   stored is present, and not larger than nowMs

  - number: 3
    title: Choose the segments
    kind: core
    minutes: 20
    file: CleanablePart.java
    member: count
    hints:
      - level: question
        text: |
          The third segment of a log is too young, and the fourth one is not. Why can you not compact the fourth one?
      - level: idea
        text: |
          Go through the segments in order, and stop at the first one that may not be compacted. The last one is active, so
          you never get to it.
      - level: code
        text: |
          count:       while (count < segments.size() - 1 and segment `count` ends at safeEndOffset or before and is not too young) count++
          isWorthIt:   (double) dirtyBytes / bytes > minDirtyRatio

  - number: 4
    title: Swap the files
    kind: stretch
    minutes: 50
    file: FileSwap.java
    yours: true
    member: replace
    hints:
      - level: question
        text: |
          After a crash, recover finds swap/0.log, and 0.log, 260.log and 400.log in the log. How can it know that 260.log must
          go, and that 400.log stays?
      - level: idea
        text: |
          Before the decision, create an empty file such as cleaned/260.log.retired for each old file without a new one of the
          same name. After the decision, replace and recover do the same work, so one can call the other. Make it work for kills
          first. Then add the forces: before and after the decision, and before and after you delete swap/.
      - level: code
        text: |
          replace:  force each new file; create the markers; force cleaned/; rename it to swap/; recover
          recover:  delete cleaned/. If swap/ exists:
                      force the log's folder
                      for each name in swap/: rename the old file if it exists; move the new one, unless this is a marker
                      force the log's folder; delete swap/; force the log's folder

breaks:
  main: minibroker.compaction.ItBreaks
  mistake: null
