seen: "a batch whose kind of timestamp was changed kept its old CRC, and clients rejected it (Redpanda, pull request 27671)"
step: 4
file: BatchStamp.java
replace: |-
  LOG_APPEND_TIME_BIT));
          buffer.putLong(position + BatchFormat.MAX_TIMESTAMP, timestampMs);
          crc(buffer, position, sizeInBytes);
with: |-
  LOG_APPEND_TIME_BIT));
          buffer.putLong(position + BatchFormat.MAX_TIMESTAMP, timestampMs);
caughtBy: StampCheck.crc
message: "Recompute it after the last change"
breaks: "The CRC matches. If the broker changes a field that the CRC covers, it recomputes the CRC."
evidence: |
  The attributes and maxTimestamp have changed, and the CRC covers both. But the CRC is the same as before, so a consumer would reject this batch.
