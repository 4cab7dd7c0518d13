# The pieces of lab 36, by step. labs/MAKING-A-LAB.md explains this file.

1:
  - name: cluster
    file: Cluster.java

  - name: single-node-is-cluster
    file: SingleNode.java
    from: "final class SingleNode"
    lines: 7
    replaces: |
      final class SingleNode {
          private final State state;
          private final Journal journal;

          SingleNode(Settings settings, State state) throws IOException {

  - name: single-node-commit
    file: SingleNode.java
    from: "@Override"
    lines: 2
    replaces: |
      ApiMessage commit(Request request) {

  - name: single-node-leads
    file: SingleNode.java
    from: "nodeIds()"
    to: "leaderId()"
    runs: true

  - name: metadata-of-cluster
    file: MetadataRequests.java
    from: "record MetadataRequests("
    lines: 8
    replaces: |
      record MetadataRequests(Topics topics, Node self) {
          MetadataResponseData describe(Request request) {
              var response = new MetadataResponseData().setClusterId("own-broker");
              response.setControllerId(self.id());
              response.brokers().add(new MetadataResponseBroker()
                  .setNodeId(self.id()).setHost(self.host()).setPort(self.port()));

  - name: replicas
    file: MetadataRequests.java
    from: ".setLeaderId("
    to: ".setIsrNodes("
    replaces: |
      .setLeaderId(self.id())
      .setReplicaNodes(List.of(self.id()))
      .setIsrNodes(List.of(self.id())));

  - name: leaderless-partitions
    file: MetadataRequests.java
    from: "== Cluster.NOBODY"

  - name: no-leader
    file: MetadataRequests.java
    from: "&& cluster.leaderId() == Cluster.NOBODY"

  - name: leader-coordinates
    file: MetadataRequests.java
    from: "var leader ="
    to: "return new FindCoordinatorResponseData"
    replaces: |
      return new FindCoordinatorResponseData()
          .setNodeId(self.id()).setHost(self.host()).setPort(self.port());

  - name: groups-use-cluster
    file: GroupRequests.java
    from: "private final Cluster cluster"
    lines: 3
    replaces: |
      private final SingleNode cluster;

      GroupRequests(State state, SingleNode cluster) {

  - name: broker-has-cluster
    file: Broker.java
    from: "private final Cluster cluster"
    replaces: |
      private final SingleNode cluster;

  - name: broker-uses-cluster
    file: Broker.java
    from: "Broker(State state"
    lines: 4
    replaces: |
      Broker(Node self, State state, SingleNode cluster) {
          this.state = state;
          this.cluster = cluster;
          this.metadata = new MetadataRequests(state.topics(), self);

  - name: main-passes-cluster
    file: Main.java
    from: "var broker ="
    runs: true
    replaces: |
      var broker = new Broker(settings.self(), state, cluster);

  - name: voters
    file: Settings.java
    from: "> voters()"

  - name: message
    file: Message.java

  - name: decode
    file: Message.java
    from: "Message decode("
    runs: true

  - name: raft
    file: Raft.java

  - name: raft-is-cluster
    file: Raft.java
    from: "ApiMessage commit("
    to: "int leaderId("
    runs: true

  - name: next-for
    file: Raft.java
    from: "Message nextFor("

  - name: raft-answer
    file: Raft.java
    from: "private Message answer("
    to: "void observe("
    runs: true

  - name: peer
    file: Peer.java

  - name: exchange
    file: Peer.java
    from: "void exchangeMessages("

  - name: raft-start
    file: Raft.java
    from: "static Raft start("

  - name: main-chooses
    file: Main.java
    from: "Cluster cluster ="
    replaces: |
      var cluster = new SingleNode(settings, state);

2:
  - name: election
    file: Election.java

  - name: election-timer
    file: Election.java
    from: "Election(Settings"
    to: "int leaderId()"

  - name: set-vote
    file: Election.java
    from: "void setVote("
    to: "void become("

  - name: raft-has-election
    file: Raft.java
    from: "private final Election election"

  - name: raft-makes-election
    file: Raft.java
    from: "this.election ="

  - name: cluster-term
    file: Cluster.java
    from: "int term()"

  - name: single-node-term
    file: SingleNode.java
    from: "int term()"

  - name: raft-leader
    file: Raft.java
    from: "public int leaderId("
    to: "public int term("
    replaces: |
      @Override
      public int leaderId() {
          return NOBODY;
      }

  - name: describe-quorum
    file: MetadataRequests.java
    from: "describeQuorum()"

  - name: offer-quorum
    file: Versions.java
    from: "DESCRIBE_QUORUM"

  - name: handle-quorum
    file: Broker.java
    from: "case DESCRIBE_QUORUM"
    runs: true

  - name: observe
    file: Election.java
    from: "void observe("

  - name: follow
    file: Election.java
    from: "void follow("

  - name: message-kinds
    file: Message.java
    from: "record Message("
    lines: 10
    replaces: |
      record Message(Node sender) {
          static Message parse(byte[] bytes) throws IOException {
              var in = new DataInputStream(new ByteArrayInputStream(bytes));
              return new Message(new Node(in.readInt(), in.readUTF(), in.readInt()));
          }

  - name: message-writes-kind
    file: Message.java
    from: "kind.name()"
    to: "writeInt(term)"
    replaces: |
      out.writeInt(sender.id());
      out.writeUTF(sender.host());
      out.writeInt(sender.port());

  - name: send-by-role
    file: Raft.java
    from: "return switch (election.role())"
    replaces: |
      return new Message(self);

  - name: make-message
    file: Raft.java
    from: "private Message message("

  - name: observe-term
    file: Raft.java
    from: "election.observe("

  - name: answer-by-kind
    file: Raft.java
    from: "var isAccepted ="
    to: "return message("
    replaces: |
      return new Message(self);

  - name: on-vote
    file: Raft.java
    from: "boolean onVote("
    to: "boolean onAppend("

  - name: majority
    file: Election.java
    from: "void noteSupport("
    to: "void lead("

  - name: count-votes
    file: Raft.java
    from: "if (sent.term() != term())"
    to: "if (sent.kind() == Kind.VOTE"

  - name: election-tick
    file: Election.java
    from: "void tick("

  - name: start-ticks
    file: Raft.java
    from: "state.everyTick("

  - name: check-timer
    file: Election.java
    from: "void checkTimer("
    task: true
    test: ElectionTimerTest
    alternative: |
      if (role == Role.LEADER || State.nowMs() < deadlineMs) {
          return;
      }
      restartTimer();
      observe(term + 1);
      setVote(term, self);
      become(Role.CANDIDATE, Cluster.NOBODY);

  - name: vote
    file: Election.java
    from: "boolean voteFor("
    runs: true
    task: true
    test: ElectionTest
    alternative: |
      if (votedFor != Cluster.NOBODY && votedFor != candidate) {
          return false;
      }
      setVote(term, candidate);
      restartTimer();
      return true;

3:
  - name: vote-file
    file: Election.java
    from: "private final Path file"

  - name: save
    file: Election.java
    from: "private void save("

  - name: save-first
    file: Election.java
    from: "Disk.runOrStop("

  - name: load
    file: Election.java
    from: "file = settings.logDir()"
    to: "if (Files.exists("
    runs: true

  - name: support-lasts
    file: Election.java
    from: "long SUPPORT_LASTS_MS"

  - name: answers-are-support
    file: Raft.java
    from: "if (sent.kind() == Kind.APPEND"

  - name: step-down
    file: Election.java
    from: "if (role == Role.LEADER && !hasMajority())"

  - name: absent-after
    file: Raft.java
    from: "long ABSENT_AFTER_MS"

  - name: last-message
    file: Raft.java
    from: "lastMessageAtMs ="

  - name: note-last-message
    file: Raft.java
    from: "lastMessageAtMs.put("

  - name: present-nodes
    file: Raft.java
    from: "public List<Node> nodes("
    to: "boolean isPresent("
    replaces: |
      @Override
      public List<Node> nodes() {
          return List.copyOf(knownNodes.values());
      }

  - name: recent-majority
    file: Election.java
    from: "boolean hasMajority("
    replaces: |
      private boolean hasMajority() {
          // For now, this is right only for three nodes.
          return !supportedAtMs.isEmpty();
      }
    runs: true
    task: true
    test: ElectionTest
    alternative: |
      supportedAtMs.values().removeIf(atMs -> atMs + SUPPORT_LASTS_MS <= State.nowMs());
      var silent = voters - 1 - supportedAtMs.size();
      return 2 * silent < voters;
