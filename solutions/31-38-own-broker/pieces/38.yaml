# The pieces of lab 38, by step. labs/MAKING-A-LAB.md explains this file.

1:
  - name: empty-entry
    file: Replication.java
    from: "propose(new byte[0])"

  - name: skip-empty-entry
    file: Entry.java
    from: "if (request.length == 0)"
    runs: true

  - name: lead-after-commit
    file: Raft.java
    from: "if (!replication.hasCommittedIn("

  - name: has-committed
    file: Replication.java
    from: "boolean hasCommittedIn("
    runs: true
    task: true
    test: FailoverTest
    alternative: |
      for (int index = committed - 1; index >= 0 && journal.termAt(index) >= someTerm; index--) {
          if (journal.termAt(index) == someTerm) {
              return true;
          }
      }
      return false;

2:
  - name: refuse-stale
    file: Raft.java
    from: "if (replication.isNewerThan("

  - name: truncate
    file: Journal.java
    from: "void truncate("

  - name: replace-entries
    file: Replication.java
    from: "makeRoomFor(excerpt);"

  - name: is-newer
    file: Replication.java
    from: "boolean isNewerThan("
    task: true
    test: FailoverTest
    alternative: |
      var byAge = java.util.Comparator.comparingInt(Excerpt::termBefore).thenComparingInt(Excerpt::end);
      return byAge.compare(journalEnd(), otherEnd) > 0;

  - name: make-room
    file: Replication.java
    from: "void makeRoomFor("
    runs: true
    task: true
    test: FailoverTest
    alternative: |
      var index = excerpt.start();
      for (var entry : excerpt.entries()) {
          if (index == size()) {
              return;
          }
          if (journal.read(index).term() != entry.term()) {
              journal.truncate(index);
              return;
          }
          index++;
      }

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

  - name: written-alone
    file: Journal.java
    from: "void refuseIfWrittenAlone("

  - name: journal-knows-cluster
    file: Journal.java
    from: "Journal(Path folder"
    lines: 1
    replaces: |
      Journal(Path folder) throws IOException {

  - name: refuse-before-cutting
    file: Journal.java
    from: "if (isInCluster)"

  - name: journal-alone
    file: Journal.java
    from: "Journal(Path folder)"

  - name: journal-in-cluster
    file: Raft.java
    from: "new Journal("
    to: "this.replication ="
    replaces: |
      this.replication = new Replication(new Journal(settings.logDir()), state, nodeIds.size());

  - name: keep-written-alone
    file: Journal.java
    from: "if (places.subList("
