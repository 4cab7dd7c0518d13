seen: "the high watermark is moved first, and stops at the old end of the log"
step: 2
file: LogCopy.java
replace: "        if (batches.hasRemaining()) {\n            append(batches);\n        }\n        log.advanceHighWatermark(leaderHighWatermark);\n"
with: "        log.advanceHighWatermark(leaderHighWatermark);\n        if (batches.hasRemaining()) {\n            append(batches);\n        }\n"
caughtBy: LogCopyCheck.answered
message: "moved before the append"
breaks: "Committed means everywhere. Each in-sync replica has all records before the high watermark."
