lab: "20"
name: idempotence
title: Idempotence
packageName: minibroker.idempotence
minutes: 110
learn: why a reading is stored twice, and how a broker recognises a batch that it has already stored
moment: Connections fail after your broker has stored a batch, and then it is killed. Each reading is in the log once, and in order.

steps:
  - number: 1
    title: Answer the next batch
    kind: core
    minutes: 40
    file: ProducerBatches.java
    member: ProducerBatches
    yours: true
    hints:
      - level: question
        text: |
          The log holds two batches from this producer, with sequence numbers 0 to 9 and 10 to 14. Which batch can it send next?
          And which ones can it send again?
      - level: idea
        text: |
          Two fields are enough: the epoch and a list of the last five batches. Check the epoch first. Then search the list for a
          batch with the same first and last sequence numbers. If there is none, accept only the batch that directly follows the
          last one in the list.
      - level: code
        text: |
          epoch < this.epoch:     new AppendDecision.Refused(Errors.INVALID_PRODUCER_EPOCH, "...")
          epoch > this.epoch:     no batch of it is in the list, so the expected number is 0
          the same epoch:         the same two numbers in the list: batch.asDuplicate()
                                  otherwise, the expected number is the one after the last one in the list, or 0 if the list is empty
          baseSequence == expected ? AppendDecision.ACCEPT : new AppendDecision.Refused(Errors.OUT_OF_ORDER_SEQUENCE_NUMBER, "...")
          after Integer.MAX_VALUE, 0 is expected

  - number: 2
    title: Read it from the log
    kind: core
    minutes: 20
    file: ProducerState.java
    member: admit
    hints:
      - level: question
        text: |
          After a restart, the broker's map is empty. Which of the two methods is called for the batches that are already in its
          log?
      - level: idea
        text: |
          admit() only consults the producer's entry and changes nothing. appended() is the only method that adds to the map.
      - level: code
        text: |
          admit:      AppendDecision.ACCEPT if origin != AppendOrigin.CLIENT, if !batch.isIdempotent(), or if the map has no entry for
                      batch.producerId(). Otherwise, the answer of the entry
          appended:   if batch.isIdempotent(), find the entry or make a new one: producers.computeIfAbsent(id, ProducerEntry::new).
                      Then call entry.appended(batch) and written(entry)

  - number: 3
    title: Forget what was removed
    kind: core
    minutes: 15
    file: ProducerEntry.java
    member: truncatedTo
    hints:
      - level: question
        text: |
          The log now ends at newEndOffset. How can you tell whether a batch is still in it?
      - level: idea
        text: |
          Your class from step 1 can't remove a batch, but you can start over: create a new object for the same epoch and add the
          batches that are still in the log.
      - level: code
        text: |
          var kept = batches.batches().stream().filter(batch -> batch.endOffset() <= newEndOffset).toList();
          Then: a new ProducerBatches(epoch), kept.forEach(batches::appended), and return !kept.isEmpty()

breaks:
  main: minibroker.idempotence.ItBreaks
  mistake: null
