seen: "the second pass does not know where the first one has ended"
step: 1
file: Cleaner.java
replace: "if (record.offset() >= endOffset) {"
with: "if (record.offset() >= endOffset && record.value() != null) {"
caughtBy: CleanerCheck.unread
message: "even if the first pass has not read them"
breaks: "The last value stays. A reader of the compacted log finds the last value of each key."
