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
message: "Compute it again after the last change"
breaks: "The CRC fits. If the broker changes a field that the CRC covers, it computes the CRC again."
evidence: |
  All alarms were acknowledged, and after the restart all of them are gone: the broker's log says that recovery has removed them. Their bytes are in the old file.
  Alarms have the broker's time, readings have not, and the readings are fine: the CRC of an alarm is the one from before the time was set.
