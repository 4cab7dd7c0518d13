# The pieces of lab 38, by step. labs/MAKING-A-LAB.md explains this file.

1:
  - name: empty-entry
    file: Replication.java
    from: "propose(new byte[0])"

  - name: skip-empty-entry
    file: Entry.java
    from: "if (request.length == 0)"
    runs: true

  - name: has-committed
    file: Replication.java
    from: "boolean hasCommittedIn("

  - name: lead-after-commit
    file: Raft.java
    from: "if (!replication.hasCommittedIn("

2:
  - name: is-newer
    file: Replication.java
    from: "boolean isNewerThan("

  - name: refuse-stale
    file: Raft.java
    from: "if (replication.isNewerThan("
    runs: true

  - name: truncate
    file: Journal.java
    from: "void truncate("

  - name: replace-entries
    file: Replication.java
    from: "if (index < size() && journal.termAt(index)"

3:
  - name: forget-waiting
    file: Replication.java
    from: "waiting.clear()"
    runs: true

  - name: doubt-after-pause
    file: Election.java
    from: "return role == Role.LEADER &&"
    replaces: |
      return leaderId;

  - name: asked-at
    file: Election.java
    from: "askedAtMs ="

  - name: support-since-asking
    file: Election.java
    from: "void noteAsking("
    to: "void noteSupport("
    replaces: |
      void noteSupport(int node) {
          supportedAtMs.put(node, State.nowMs());
      }

  - name: note-asking
    file: Raft.java
    from: "election.noteAsking("
    runs: true

  - name: committed-at-start
    file: Raft.java
    from: "int committedAtStart"

  - name: note-committed-at-start
    file: Raft.java
    from: "if (committedAtStart == -1)"

  - name: catch-up-first
    file: Raft.java
    from: "< committedAtStart)"
    runs: true

  - name: dissolve
    file: Group.java
    from: "void dissolve("

  - name: dissolve-on-follower
    file: GroupRequests.java
    from: "if (!cluster.isLeader())"
