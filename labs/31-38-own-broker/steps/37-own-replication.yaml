lab: "37"
name: own-replication
title: A majority has it
packageName: ownbroker
minutes: 210
taskMinutes: 120
learn: "copy the journal to the followers, and acknowledge what a majority has"
moment: "A producer writes while the followers are killed in turn, and nothing is lost."

steps:
  - number: 1
    title: Copy the journal
    kind: core
    minutes: 125
    taskMinutes: 75
    file: Replication.java, Excerpt.java
    hints:
      - level: question
        text: |
          A follower was away, and the leader does not know for how long. How can the follower tell whether new entries continue its own journal?
      - level: idea
        text: |
          Each entry gets the term of its leader. A heartbeat carries entries, the index of the first one, the term of the entry before that, and how many
          entries are committed. A follower refuses if it has no such entry before, and the leader tries further back. Each node applies an entry when it is
          committed, and only then.
      - level: code
        text: |
          follower:  if (start > size || termAt(start - 1) != message.termBefore) return NO, with its size;
                     append those entries that it does not have;  force;  commitUpTo(min(message.committed, start + entries.size()));  return YES;
          leader:    NO:   next[follower] = min(start - 1, the follower's size);
                     YES:  next[follower] = matching[follower] = start + entries.size();  commitUpTo(the larger matching of the two followers);
          a change:  append;  notifyAll();  wait until its index is applied;  return the response of that

  - number: 2
    title: Send clients to the leader
    kind: core
    minutes: 30
    taskMinutes: 10
    file: Redirect.java, Broker.java
    hints:
      - level: question
        text: |
          A producer, a consumer and an Admin reach a follower. Each must ask again where the leader is. Do they all react to the same error?
      - level: idea
        text: |
          Metadata and FindCoordinator name the leader. On a follower, Produce, Fetch and ListOffsets get NOT_LEADER_OR_FOLLOWER, CreateTopics gets
          NOT_CONTROLLER, and group requests get NOT_COORDINATOR. InitProducerId is served by each node.
      - level: code
        text: |
          var response = request.getErrorResponse(errorFor(api).exception());
          if (response.data() instanceof FetchResponseData fetch) fetch.setErrorCode(Errors.NONE.code());

  - number: 3
    title: Wait for a majority
    kind: core
    minutes: 30
    taskMinutes: 10
    file: Raft.java, Replication.java
    hints:
      - level: question
        text: |
          Both followers are dead, and a Produce waits. What ends its wait? And what may a consumer see of it meanwhile?
      - level: idea
        text: |
          The thread waits until its entry is applied, or until this node is no longer the leader of the same term. In the second case it answers with the error
          for "ask another node". If consumers read only the applied state, they see nothing too early.
      - level: code
        text: |
          var term = this.term;
          while (!response.isDone() && isLeader() && this.term == term) lock.wait(100);
          if (!response.isDone()) throw Errors.NOT_LEADER_OR_FOLLOWER.exception();
