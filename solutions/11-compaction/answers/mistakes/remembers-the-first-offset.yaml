seen: "the map keeps the first offset of a key"
step: 1
file: Cleaner.java
replace: "!lastOffsets.put(record.key(), record.offset())"
with: "lastOffsets.get(record.key()) < 0 && !lastOffsets.put(record.key(), record.offset())"
caughtBy: CleanerCheck.last
message: "keeps the first offset of each key"
breaks: "Old records are removed. In the compacted part, each key has one record, and a deleted key eventually has none."
