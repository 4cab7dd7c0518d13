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
          Two fields are enough: the map and the offset where the first pass ended. The second pass compares each record's offset
          with both. If a record's key isn't in the map, the part you've read contains no newer record for that key.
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
          The clock starts only once, at the first compaction that removes the older records. After that, the horizon in the
          header never changes. A batch without a horizon has no expired tombstones.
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
          The third segment of a log is too young to compact, but the fourth isn't. Why can't you compact the fourth?
      - level: idea
        text: |
          Go through the segments in order, and stop at the first one that must not be compacted. Never include the last segment,
          because it is the active one.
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
          After a crash, recover() finds swap/0.log, as well as 0.log, 260.log and 400.log in the log itself. How can it tell that
          260.log must go but 400.log must stay?
      - level: idea
        text: |
          Before the decision, create an empty file such as cleaned/260.log.retired for each old file that has no replacement of
          the same name. After the decision, replace() and recover() do the same work, so one can call the other. First make it
          survive a killed process. Then add the calls that force changes to disk: before and after the decision, and before and
          after you delete swap/.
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
