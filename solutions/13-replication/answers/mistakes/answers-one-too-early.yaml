seen: "the high watermark is taken for the last committed offset"
step: 3
file: AcksAll.java
replace: "if (highWatermark < requiredOffset) {"
with: "if (highWatermark < requiredOffset - 1) {"
caughtBy: AcksAllCheck.waits
message: "one offset too early"
breaks: "An acknowledgement is a promise. With `acks=all`, only committed records are acknowledged."
evidence: |
  When d was sent, broker 3 was cut off, and still in sync. d is after the high watermark, but its producer was told that it
  is stored.
