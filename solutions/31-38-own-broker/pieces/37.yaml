# The pieces of lab 37, by step. labs/MAKING-A-LAB.md explains this file.

1:
  - name: excerpt
    file: Excerpt.java

  - name: term-at
    file: Journal.java
    from: "int termAt("

  - name: replication
    file: Replication.java

  - name: journal-end
    file: Replication.java
    from: "int size()"
    to: "Excerpt journalEnd("

  - name: raft-has-replication
    file: Raft.java
    from: "private final Replication replication"

  - name: raft-makes-replication
    file: Raft.java
    from: "this.replication ="
    runs: true

  - name: excerpt-bytes
    file: Excerpt.java
    from: "void writeTo("
    to: "Excerpt readFrom("

  - name: message-has-excerpt
    file: Message.java
    from: "record Message("
    lines: 1
    replaces: |
      record Message(Kind kind, Node sender, int term) {

  - name: message-reads-excerpt
    file: Message.java
    from: "return new Message("
    replaces: |
      return new Message(kind, sender, in.readInt());

  - name: message-writes-excerpt
    file: Message.java
    from: "excerpt.writeTo("

  - name: send-journal-end
    file: Raft.java
    from: "return new Message(kind"
    runs: true
    replaces: |
      return new Message(kind, self, term());

  - name: leader-fields
    file: Replication.java
    from: "private int term;"
    to: "waiting ="

  - name: propose
    file: Replication.java
    from: "void lead("
    to: "> propose("

  - name: raft-leads
    file: Raft.java
    from: "replication.lead("

  - name: raft-commit
    file: Raft.java
    from: "if (election.role() != Role.LEADER)"
    to: "return response.join()"
    runs: true
    replaces: |
      // For now, a change stays on this node, and only in its memory.
      return state.apply(request);

  - name: excerpt-for
    file: Replication.java
    from: "boolean isUpToDate("
    to: "List<Entry> entriesFrom("

  - name: send-excerpt
    file: Raft.java
    from: "case LEADER"
    runs: true
    replaces: |
      case LEADER -> message(Kind.APPEND);

  - name: has-news
    file: Raft.java
    from: "boolean hasNewsFor("

  - name: send-early
    file: Raft.java
    from: "while (State.nowMs() < deadlineMs"
    lines: 1
    replaces: |
      while (State.nowMs() < deadlineMs) {

  - name: commit-up-to
    file: Replication.java
    from: "void commitUpTo("

  - name: accept
    file: Replication.java
    from: "boolean accept("

  - name: raft-accepts
    file: Raft.java
    from: "var isAccepted = replication"
    to: "return isAccepted"
    replaces: |
      election.follow(message.sender().id());
      return true;

  - name: raft-passes-answers
    file: Raft.java
    from: "if (answer.kind() == Kind.YES)"

  - name: fits
    file: Replication.java
    from: "boolean fits("
    task: true
    test: FollowerTest
    alternative: |
      if (excerpt.start() == 0) {
          return true;
      }
      var before = excerpt.start() - 1;
      return before < size() && journal.read(before).term() == excerpt.termBefore();

  - name: store
    file: Replication.java
    from: "void store("
    task: true
    test: FollowerTest
    alternative: |
      var missing = excerpt.entries().stream().skip(size() - excerpt.start()).toList();
      for (var entry : missing) {
          journal.append(entry);
          journal.force();
      }
      commitUpTo(excerpt.committed() < excerpt.end() ? excerpt.committed() : excerpt.end());

  - name: on-refused
    file: Replication.java
    from: "void onRefused("
    task: true
    test: ReplicationTest
    alternative: |
      matching.remove(follower);
      var start = sent.start();
      if (followerSize < start) {
          start = followerSize;
      } else {
          while (start > 0 && journal.termAt(start - 1) == sent.termBefore()) {
              start--;
          }
      }
      next.put(follower, start);

  - name: on-accepted
    file: Replication.java
    from: "void onAccepted("
    runs: true
    task: true
    test: ReplicationTest
    alternative: |
      matching.put(follower, sent.end());
      next.put(follower, sent.end());
      var sizes = new ArrayList<>(matching.values());
      sizes.add(size());
      sizes.sort(java.util.Comparator.reverseOrder());
      if (sizes.size() > voters / 2 && journal.termAt(sizes.get(voters / 2) - 1) == term) {
          commitUpTo(sizes.get(voters / 2));
      }

2:
  - name: cluster-is-leader
    file: Cluster.java
    from: "isLeader()"

  - name: single-node-is-leader
    file: SingleNode.java
    from: "isLeader()"

  - name: raft-is-leader
    file: Raft.java
    from: "boolean isLeader()"

  - name: redirect
    file: Redirect.java

  - name: refuse-on-follower
    file: Broker.java
    from: "if (Redirect.needsLeader("
    runs: true

  - name: redirect-response
    file: Redirect.java
    from: "ApiMessage responseTo("

  - name: catch-not-leader
    file: Broker.java
    from: "catch (NotLeaderOrFollowerException"
    lines: 2

  - name: disconnect
    file: Broker.java
    from: "var isStored ="
    to: "if (!isStored)"

3:
  - name: commit-gives-up
    file: Raft.java
    from: "var response = replication.propose("
    to: "while (!response.isDone())"
    runs: true
    replaces: |
      if (election.role() != Role.LEADER) {
          throw Errors.NOT_CONTROLLER.exception();
      }
      var response = replication.propose(request.bytes());
      while (!response.isDone()) {
          state.await(HEARTBEAT_MS);
      }

  - name: request-limit
    file: Replication.java
    from: "int MAX_REQUEST_BYTES"

  - name: refuse-large-request
    file: Replication.java
    from: "if (request.length >"
    runs: true

  - name: cluster-progress
    file: Cluster.java
    from: "int journalSize("
    to: "int committed("

  - name: single-node-progress
    file: SingleNode.java
    from: "int journalSize("
    to: "int committed("

  - name: journal-sizes
    file: Raft.java
    from: "journalSizes ="

  - name: note-journal-size
    file: Raft.java
    from: "journalSizes.put("

  - name: raft-progress
    file: Raft.java
    from: "int journalSize("
    to: "int committed("

  - name: describe-progress
    file: MetadataRequests.java
    from: "quorum.setHighWatermark("
    to: "for (var id"
    replaces: |
      for (var id : cluster.nodeIds()) {
          quorum.currentVoters().add(new ReplicaState().setReplicaId(id));
      }
