seen: "the broker's time is written only if it is later than the producer's"
step: 4
file: BatchStamp.java
replace: |-
  LOG_APPEND_TIME_BIT));
          buffer.putLong(position + BatchFormat.MAX_TIMESTAMP, timestampMs);
with: |-
  LOG_APPEND_TIME_BIT));
          buffer.putLong(position + BatchFormat.MAX_TIMESTAMP,
                  Math.max(timestampMs, buffer.getLong(position + BatchFormat.MAX_TIMESTAMP)));
caughtBy: StampCheck.time
message: "even if it was later before"
breaks: "Same bytes. A value is encoded exactly as in Kafka and reads back unchanged. Null and empty are different values."
evidence: null
