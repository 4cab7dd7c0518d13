lab: "37"
name: own-replication
title: A majority has it
packageName: ownbroker
minutes: 210
taskMinutes: 125
learn: copy the journal to the followers and acknowledge a write once a majority has it
moment: "A producer writes while the followers are killed in turn, and nothing is lost."

steps:
  - number: 1
    title: Copy the journal
    kind: core
    minutes: 125
    taskMinutes: 80
    file: Replication.java, Excerpt.java
    hints:
      - level: question
        text: |
          A follower has been offline, and the leader doesn't know for how long. How can the follower tell whether the new entries
          follow on from its own journal?
      - level: idea
        text: |
          Tag each entry with its leader's term. A heartbeat carries entries, the index of the first one, the term of the entry
          before it, and the number of committed entries. If the follower doesn't have that preceding entry, it refuses, and the
          leader tries again from further back. Every node applies an entry once it is committed, and never earlier.
      - level: code
        text: |
          follower:  if (start > size || termAt(start - 1) != message.termBefore) return NO, with its size;
                     end = start + entries.size();  append those entries that it does not have;  if (there are entries) force;
                     commitUpTo(min(message.committed, end));  return YES;
          leader:    NO:   next[follower] = min(start - 1, the follower's size);  forget matching[follower];
                     YES:  next[follower] = matching[follower] = end;  copies = 1 + the followers with matching >= end;
                           if (copies > voters / 2 && termAt(end - 1) == term) commitUpTo(end);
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
          A producer, a consumer and an Admin client all connect to a follower. Each of them needs to look up the leader again. Do
          they all react to the same error?
      - level: idea
        text: |
          Metadata and FindCoordinator point clients to the leader. A follower answers Produce, Fetch and ListOffsets with
          NOT_LEADER_OR_FOLLOWER, CreateTopics with NOT_CONTROLLER, and group requests with NOT_COORDINATOR. Any node can serve
          InitProducerId.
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
          Both followers are dead, and a Produce request is waiting. What ends the wait? And what may a consumer see of that write
          in the meantime?
      - level: idea
        text: |
          The thread waits until its entry is applied, or until this node is no longer the leader in the same term. In the second
          case, it returns the error that tells the client to ask another node. As long as consumers read only the applied state,
          they can't see anything too early.
      - level: code
        text: |
          var term = this.term;
          while (!response.isDone() && isLeader() && this.term == term) lock.wait(100);
          if (!response.isDone()) throw Errors.NOT_LEADER_OR_FOLLOWER.exception();
