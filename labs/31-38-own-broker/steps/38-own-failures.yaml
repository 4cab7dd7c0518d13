lab: "38"
name: own-failures
title: Nothing is lost
packageName: ownbroker
minutes: 190
taskMinutes: 115
learn: "keep every acknowledged record when leaders die, pause and return"
moment: "Leaders are killed and paused while clients write and read, and nothing is lost or doubled."

steps:
  - number: 1
    title: Take over
    kind: core
    minutes: 40
    taskMinutes: 20
    file: Replication.java, Raft.java
    hints:
      - level: question
        text: |
          All nodes have restarted, and no producer runs. The journals are full. Who says that anything in them is committed?
      - level: idea
        text: |
          A new leader appends an empty entry in its own term. It commits by counting copies only for entries of its own term, and that commits all before them.
          Until then it serves no client, and Metadata says LEADER_NOT_AVAILABLE.
      - level: code
        text: |
          on winning:   append(new Entry(term, new byte[0]));
          counting:     if (termAt(onMajority - 1) == term) commitUpTo(onMajority);
          leaderId():   committed > 0 && termAt(committed - 1) == term ? leader : nobody

  - number: 2
    title: Deal with a stale node
    kind: core
    minutes: 90
    taskMinutes: 65
    file: Replication.java
    hints:
      - level: question
        text: |
          A record is on two of three nodes, and a candidate needs two of three votes. Which node is in both of these majorities, and what can it do?
      - level: idea
        text: |
          A request for a vote has the length of the journal and the term of its last entry. Refuse it if your own last term is higher, or is the same and your
          journal is longer. And where an entry from the leader has a different term from yours at that index, cut your journal there.
      - level: code
        text: |
          vote:    if (myLastTerm > itsLastTerm || myLastTerm == itsLastTerm && mySize > itsSize) return NO;
          append:  for each entry:  if (index < size && termAt(index) != entry.term) truncate(index);
                                    if (index == size) append(entry);

  - number: 3
    title: Survive a pause
    kind: core
    minutes: 45
    taskMinutes: 15
    file: Replication.java, Election.java
    hints:
      - level: question
        text: |
          A Produce waits for index 17. The node is paused, another leader commits something else at 17, and the node continues. What does that Produce get?
      - level: idea
        text: |
          A waiting request belongs to an index and a term. When a node follows another leader, all its waiting requests get an error. And never hold your lock,
          or wait without a timeout, while you talk to another node: a paused one accepts connections and says nothing.
      - level: code
        text: |
          when entries of another leader arrive:   waiting.clear();          // before anything is applied
          the sockets to other nodes:              connect(address, 2000);  setSoTimeout(2000);
