seen: "the first pass counts the record for which there was no room"
step: 1
file: Cleaner.java
replace: "            return false;\n        }\n        endOffset"
with: "            endOffset = record.offset() + 1;\n            return false;\n        }\n        endOffset"
caughtBy: CleanerCheck.unread
message: "even if there was no room"
breaks: "Old records are removed. In the compacted part, each key has one record, and a deleted key eventually has none."
