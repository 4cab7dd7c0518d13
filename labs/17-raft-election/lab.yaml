lab: "17"
name: raft-election
title: Raft election
packageName: minibroker.election
minutes: 120
learn: how brokers elect one controller by epochs and votes, even if messages are late and brokers fail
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
          Take a pen and draw three brokers. Two of them are candidates in epoch 1. Which broker decides who wins? What must it
          remember, and for how long?
      - level: idea
        text: |
          Three fields are enough, besides the values that never change: the epoch, the vote of this broker in this epoch, and the
          set of brokers that have voted for this one in this epoch.
          All three belong together. When the epoch changes, the other two are reset. So let observeEpoch() be the only method
          that changes the epoch, and call it from becomeCandidate() and vote(), too.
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
          The epoch of the last record shows who wrote it. The controller of a later epoch had all decisions that counted by then.
          So compare the epochs first, and the offsets only if the epochs are equal.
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
          Each broker adds a random time. Then one of them asks earlier than the others, and has their votes before they ask.
      - level: code
        text: |
          randomElectionMs: electionMs + random.nextInt(electionMs)
          randomBackoffMs:  1 + random.nextInt(backoffMs)

breaks:
  main: minibroker.election.ItBreaks
  mistake: null
