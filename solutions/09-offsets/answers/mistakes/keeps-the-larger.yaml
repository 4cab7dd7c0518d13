seen: "replay keeps the larger offset, as if a group could not go back"
step: 1
file: CommittedOffsets.java
replace: "offsets.put(record.partition(), record.value());"
with: "offsets.merge(record.partition(), record.value(), (old, now) -> old.offset() > now.offset() ? old : now);"
caughtBy: CommittedOffsetsCheck.changesOnlyInReplay
message: "keeps the larger of two offsets"
breaks: "The last commit wins. A newer commit for a partition replaces the older one."
