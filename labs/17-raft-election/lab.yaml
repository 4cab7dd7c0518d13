lab: "17"
name: raft-election
title: Raft election
packageName: minibroker.election
minutes: 120
learn: how brokers use epochs and votes to elect one controller, even when messages are late and brokers fail
moment: The controller of a three-broker cluster is killed. Your broker takes part in the election of the next one, and stock clients continue.

steps:
  - number: 1
    title: Write the election
    kind: core
    minutes: 45
    file: Election.java
    member: becomeCandidate
    yours: true
    hints:
      - level: question
        text: |
          Draw three brokers on a piece of paper. Two of them are candidates in epoch 1. Which broker decides who wins? What must
          it remember, and for how long?
      - level: idea
        text: |
          Apart from the values that never change, three fields are enough: the epoch, this broker's vote in that epoch, and the
          set of brokers that have voted for it in that epoch. They belong together: when the epoch changes, the other two are
          reset. So make observeEpoch() the only method that changes the epoch, and call it from becomeCandidate() and vote() as
          well.
      - level: code
        text: |
          observeEpoch:     if the other epoch is higher: epoch = otherEpoch, votedId = NOBODY, votes.clear()
          becomeCandidate:  observeEpoch(epoch + 1), then votedId = nodeId and votes.add(nodeId)
          vote:             observeEpoch(candidateEpoch). An older epoch gets no vote. If votedId is NOBODY, it becomes candidateId.
                            The answer is true if votedId is candidateId.
          countVote:        votes.add(voterId), but only if votedEpoch is the current epoch
          state:            hasWon is votes.size() > voterCount / 2

  - number: 2
    title: Vote only for a complete log
    kind: core
    minutes: 15
    file: OffsetAndEpoch.java
    member: compareTo
    hints:
      - level: question
        text: |
          A controller was cut off from the others and wrote three more records, which nobody else has. The others elected a new
          controller, which wrote one. Whose log is longer? Whose log must survive?
      - level: idea
        text: |
          The last record's epoch shows which controller wrote it. When the controller of a later epoch was elected, it already
          had every decision that counted. So compare the epochs first, and compare the offsets only if the epochs are equal.
      - level: code
        text: |
          epoch != other.epoch ? Integer.compare(epoch, other.epoch) : Long.compare(offset, other.offset)

  - number: 3
    title: Do not ask at the same time
    kind: core
    minutes: 15
    file: ElectionTimeouts.java
    member: randomElectionMs
    hints:
      - level: question
        text: |
          Two people meet in a doorway. Both stop, wait one second, and try again. How do they ever get through?
      - level: idea
        text: |
          Have each broker add a random delay. Then one of them asks before the others do, and wins their votes before they become
          candidates.
      - level: code
        text: |
          randomElectionMs: electionMs + random.nextInt(electionMs)
          randomBackoffMs:  1 + random.nextInt(backoffMs)

breaks:
  main: minibroker.election.ItBreaks
  mistake: null
