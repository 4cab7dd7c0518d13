lab: "38"
name: own-failures
title: Nothing is lost
packageName: ownbroker
minutes: 190
taskMinutes: 115
learn: "keep every acknowledged record when leaders die, pause and return"
moment: Leaders are killed and paused while clients write and read, and nothing is lost or duplicated.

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
          All nodes have restarted, and no producer is running. The journals are full of entries. How does anyone find out that
          those entries are committed?
      - level: idea
        text: |
          A new leader appends an empty entry in its own term. It counts copies only for entries from that term, and committing
          one of them also commits everything before it. Until that happens, the leader serves no clients, and Metadata returns
          LEADER_NOT_AVAILABLE.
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
          A vote request carries the length of the candidate's journal and the term of its last entry. Refuse the vote if your own
          last term is higher, or if the terms are equal and your journal is longer. Also, if an entry from the leader has a
          different term from your entry at the same index, truncate your journal there.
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
          A Produce request is waiting for index 17. The node is paused, another leader commits something else at index 17, and
          then the node resumes. What response does that request get?
      - level: idea
        text: |
          A waiting request is tied to both an index and a term. When a node starts following another leader, fail all its waiting
          requests. Also, never hold your lock or wait without a timeout while you talk to another node, because a paused node
          accepts connections but never responds.
      - level: code
        text: |
          when entries of another leader arrive:   waiting.clear();          // before anything is applied
          the sockets to other nodes:              connect(address, 2000);  setSoTimeout(2000);
