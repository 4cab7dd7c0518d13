lab: "05"
name: produce
title: Produce
packageName: minibroker.produce
minutes: 105
edition: 2
changes: From an empty page, you write the class that responds to a request with many partitions, then choose the partition of a key, and reject invalid batches. The hash function, reading the records and appending them are given.
learn: send a producer the right response, keep its records in order, and reject batches that would damage a log
moment: An unmodified producer writes 400 readings to your broker and gets an offset for each of them.

steps:
  - number: 1
    title: Respond when each partition has a result
    kind: core
    minutes: 35
    file: ProduceResults.java
    member: add
    yours: true
    hints:
      - level: question
        text: |
          A request covers four partitions. Two have stored their batches, one has rejected its batch, and one has no result yet.
          How does your object know that it must keep waiting? And with acks=0, how can you tell at the end that one of them
          failed?
      - level: idea
        text: |
          Keep all results, both successes and failures, in a map keyed by partition. If the map has fewer entries than the
          request has partitions, return. Otherwise all the results are in, so call exactly one of the responder's three methods.
      - level: code
        text: |
          fields:  private final Map<TopicIdPartition, AppendOutcome> results = new HashMap<>();   and the three arguments
          add:     results.put(partition, result);
                   if (results.size() < partitions) return;
                   acks != 0: responder.respond(results). Otherwise: noResponse(), or close(results) if any result has an error

  - number: 2
    title: Choose the partition of a key
    kind: core
    minutes: 15
    file: KeyPartitioner.java
    member: partitionOf
    hints:
      - level: question
        text: |
          Which int has every bit set except the highest? What do you get if you combine it with a negative number using &?
      - level: idea
        text: |
          First check for a null key. Then clear the highest bit of the key's hash by masking it with Integer.MAX_VALUE, which has
          all the other bits set. Divide by the number of partitions, and the remainder is the partition.
      - level: code
        text: |
          if (key == null) return ANY;
          return (murmur2(key) & Integer.MAX_VALUE) % partitions;

  - number: 3
    title: Reject what a producer may not send
    kind: core
    minutes: 25
    file: ClientRules.java
    member: headerProblem
    hints:
      - level: question
        text: |
          A batch has three records, and the partition's next offset is 10. Which offsets do the records get? What is the batch's
          lastOffsetDelta, and what would it be for an empty batch?
      - level: idea
        text: |
          Write each rule as an `if` that returns Optional.of("..."), and return Optional.empty() at the end. The offsets need
          three checks: the base offset is 0, there is at least one record, and lastOffsetDelta is one less than the number of
          records.
      - level: code
        text: |
          headerProblem:  header.baseOffset() != 0
                          header.recordCount() < 1 || header.recordCount() != header.lastOffsetDelta() + 1
                          header.isControl()
                          header.isIdempotent() && (header.producerEpoch() < 0 || header.baseSequence() < 0)
          keyProblem:     topic.compacted() && !hasKey

breaks:
  main: minibroker.produce.ItBreaks
  mistake: null
