seen: "the follower continues at the high watermark"
step: 2
file: LogCopy.java
replace: "return log.offsets().logEndOffset();"
with: "return log.offsets().highWatermark();"
caughtBy: LogCopyCheck.next
message: "would never learn that they are here"
breaks: "Nobody waits for an out-of-sync replica. It cannot hold back the high watermark."
