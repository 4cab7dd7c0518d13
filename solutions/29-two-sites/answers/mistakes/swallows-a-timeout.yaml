seen: "a timeout is ignored, so the consumer has no position, and jumps to the end"
step: 2
file: Failover.java
replace: "consumer.beginningOffsets(partitions).forEach("
with: |
  Map<TopicPartition, Long> beginnings = Map.of();
  try {
      beginnings = consumer.beginningOffsets(partitions);
  } catch (org.apache.kafka.common.errors.TimeoutException e) {
      System.err.println(e);
  }
  beginnings.forEach(
caughtBy: FailoverCheck.timeout
message: "resume has not thrown it"
breaks: "No gaps. A consumer that switches sites never skips a reading."
