lab: "33"
name: own-disk
title: Records that survive
packageName: ownbroker
minutes: 210
taskMinutes: 135
learn: keep records despite a kill or a torn file, store a retried batch only once, and let a Fetch wait
moment: Your broker is killed twice under load, and every acknowledged reading is stored exactly once.

steps:
  - number: 1
    title: Survive a kill
    kind: core
    minutes: 70
    taskMinutes: 25
    file: Journal.java, SingleNode.java, State.java
    hints:
      - level: question
        text: |
          Which requests change your broker's state? If you received them all again in the same order, would you end up in the
          same state?
      - level: idea
        text: |
          One file is enough. Before you carry out a CreateTopics or Produce request, append its length and its bytes to the file.
          At startup, read the file and pass each request to the same code, but discard the responses.
      - level: code
        text: |
          a change:   file.write(length and bytes);  file.getChannel().force(false);  response = apply(request);
          the start:  while (there are bytes) apply(parse(next entry));          // before you open the socket

  - number: 2
    title: Survive a torn file
    kind: core
    minutes: 40
    taskMinutes: 35
    file: Journal.java
    hints:
      - level: question
        text: |
          Recovery finds half an entry at the end of the file and stops reading. Where does the next entry go, and what will the
          broker find the next time it starts?
      - level: idea
        text: |
          Start each entry with a CRC that covers its length and its bytes. At startup, stop at the first entry that is too short
          or has the wrong CRC, and truncate the file there.
      - level: code
        text: |
          while (true) {
              if (less than a header is left || length < 0 || length > what follows the header) break;
              if (crcOf(entry) != storedCrc) break;
              apply(entry);  end += HEADER_BYTES + length;
          }
          file.setLength(end);

  - number: 3
    title: Store a retry once
    kind: core
    minutes: 45
    taskMinutes: 30
    file: Sequences.java, Partition.java
    hints:
      - level: question
        text: |
          A batch carries a producer id and the sequence number of its first record. What must a partition remember to tell
          whether a batch is a retry, is the next one, or has come too early?
      - level: idea
        text: |
          For each partition, producer id and epoch, keep the first and last sequence number and the offset of each of the last
          five batches. If you record them as part of appending, replaying the file rebuilds them for free. Use random producer
          ids, because a counter would start over after a restart.
      - level: code
        text: |
          if (batch.hasProducerId()) {
              var lastFive = the batches of new Key(batch.producerId(), batch.producerEpoch()) in this partition;
              for (var stored : lastFive)
                  if (stored.baseSequence() == batch.baseSequence() && stored.lastSequence() == batch.lastSequence())
                      return stored.baseOffset();
              var expected = lastFive.isEmpty() ? 0 : DefaultRecordBatch.incrementSequence(lastFive.getLast().lastSequence(), 1);
              if (batch.baseSequence() != expected) throw Errors.OUT_OF_ORDER_SEQUENCE_NUMBER.exception();
          }

  - number: 4
    title: Let a Fetch wait
    kind: core
    minutes: 40
    taskMinutes: 30
    file: ReadRequests.java, State.java
    hints:
      - level: question
        text: |
          The thread that handles a Fetch holds your lock and has to wait for a Produce, which needs the same lock. Which method
          of Object is made for this?
      - level: idea
        text: |
          wait(ms) releases the lock while the thread sleeps, and notifyAll() wakes the thread up. Read first. If there isn't
          enough data and there is still time, wait and then read again. Call notifyAll() after every append. Be careful: wait(0)
          waits forever.
      - level: code
        text: |
          var deadline = now() + request.maxWaitMs();
          var response = read(request);
          while (size(response) < request.minBytes() && !hasError(response) && no limit kept records out && now() < deadline) {
              lock.wait(Math.max(1, deadline - now()));
              response = read(request);
          }
