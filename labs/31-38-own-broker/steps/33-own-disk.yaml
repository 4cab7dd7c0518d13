lab: "33"
name: own-disk
title: Records that survive
packageName: ownbroker
minutes: 210
taskMinutes: 115
learn: "keep records through a kill and a torn file, store a retry once, and let a Fetch wait"
moment: "Your broker is killed twice under load, and each acknowledged reading is there once."

steps:
  - number: 1
    title: Survive a kill
    kind: core
    minutes: 75
    taskMinutes: 25
    file: Journal.java, SingleNode.java, State.java
    hints:
      - level: question
        text: |
          Which requests change anything in your broker? If you had all of them again, in order, would you get the same state?
      - level: idea
        text: |
          One file is enough: append the bytes of each CreateTopics and Produce before you carry it out, with their length before them. At the start, read the
          file, and pass each request to the same code, but throw the responses away.
      - level: code
        text: |
          a change:   file.write(length and bytes);  file.getChannel().force(false);  response = apply(request);
          the start:  while (there are bytes) apply(parse(next entry));          // before you open the socket

  - number: 2
    title: Survive a torn file
    kind: core
    minutes: 35
    taskMinutes: 30
    file: Journal.java
    hints:
      - level: question
        text: |
          Recovery has found half an entry at the end, and has stopped reading. Where does the next entry go, and what does the next start find?
      - level: idea
        text: |
          Put a CRC before each entry, which covers its length and its bytes. At the start, stop at the first entry that is too short or has a wrong CRC, and
          make the file end there.
      - level: code
        text: |
          while (true) {
              if (less than a header is left || length < 0 || length > what is left || crcOf(entry) != storedCrc) break;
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
          A batch has a producer id and the sequence number of its first record. What must a partition remember to tell "again" from "next" from "too early"?
      - level: idea
        text: |
          For each partition, producer id and epoch, keep the first sequence number and the offset of the last five batches. If this is part of appending, the replay
          rebuilds it for free. Use random producer ids, because a counter begins again after a restart.
      - level: code
        text: |
          if (batch.hasProducerId()) {
              var lastFive = the batches of new Key(batch.producerId(), batch.producerEpoch()) in this partition;
              for (var stored : lastFive) if (stored.baseSequence() == batch.baseSequence()) return stored.baseOffset();
              var expected = lastFive.isEmpty() ? 0 : lastFive.getLast().lastSequence() + 1;
              if (batch.baseSequence() != expected) throw Errors.OUT_OF_ORDER_SEQUENCE_NUMBER.exception();
          }

  - number: 4
    title: Let a Fetch wait
    kind: core
    minutes: 40
    taskMinutes: 15
    file: ReadRequests.java, State.java
    hints:
      - level: question
        text: |
          The thread of a Fetch holds your lock, and wants to wait for a Produce, which needs the same lock. Which method of Object is made for this?
      - level: idea
        text: |
          wait(ms) releases the lock while it sleeps, and notifyAll() wakes it. Read; if that is not enough and there is time left, wait, and read again. Each
          append calls notifyAll. Note that wait(0) waits forever.
      - level: code
        text: |
          var deadline = now() + request.maxWaitMs();
          var response = read(request);
          while (size(response) < request.minBytes() && !hasError(response) && now() < deadline) {
              lock.wait(Math.max(1, deadline - now()));
              response = read(request);
          }
