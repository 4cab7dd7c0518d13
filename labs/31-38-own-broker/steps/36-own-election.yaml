lab: "36"
name: own-election
title: Three processes, one leader
packageName: ownbroker
minutes: 210
taskMinutes: 95
learn: let three processes find each other and elect a leader
moment: An unmodified Admin client sees a leader, and then a new one after the first is killed.

steps:
  - number: 1
    title: Let the nodes meet
    kind: core
    minutes: 75
    taskMinutes: 10
    file: Peer.java, Message.java
    hints:
      - level: question
        text: |
          Node 1 must tell clients the address of node 2. Its settings do contain an address for node 2, but which one is it?
      - level: idea
        text: |
          Listen on your own address from controller.quorum.voters, reusing the code that serves clients. Start one thread for
          each of the other nodes. That thread connects, sends a message ten times a second, and reads each response. Every
          message carries its sender's id and advertised address.
      - level: code
        text: |
          while (true) {
              try (var socket = new Socket()) {
                  socket.connect(address, 2000);  socket.setSoTimeout(2000);
                  while (true) { send(nextMessage());  onAnswer(receive());  sleep(100); }         // without the lock
              } catch (IOException e) { sleep(100); }
          }

  - number: 2
    title: Elect a leader
    kind: core
    minutes: 75
    taskMinutes: 45
    file: Election.java, Raft.java
    hints:
      - level: question
        text: |
          All three nodes start together, and none of them hears from a leader. What keeps them from all voting for themselves
          over and over?
      - level: idea
        text: |
          Each node keeps a term, a role, and its vote in that term. After a random time without a heartbeat, it increments the
          term, votes for itself, and asks the others for their votes. With two votes, it becomes the leader and starts sending
          heartbeats. Any message with a higher term turns a node into a follower in that term.
      - level: code
        text: |
          any message or answer:  if (its term > term) { term = its term;  votedFor = nobody;  role = FOLLOWER;  leader = nobody; }
          VOTE:       yes = its term == term && (votedFor == nobody || votedFor == sender);  if (yes) { votedFor = sender;  restart the timer; }
          HEARTBEAT:  if (its term == term) { role = FOLLOWER;  leader = sender;  restart the timer; }
          timer:      if (role != LEADER && it has run out) { term++;  votedFor = self;  role = CANDIDATE;  leader = nobody;  restart it; }
          an answer:  ignore it unless you asked in this term;  a CANDIDATE with 2 of 3 votes becomes the LEADER

  - number: 3
    title: Replace it
    kind: core
    minutes: 40
    taskMinutes: 20
    file: Election.java
    hints:
      - level: question
        text: |
          A node votes, crashes, and restarts within the same term. How does it answer a second candidate? And how does a leader
          find out that it is alone?
      - level: idea
        text: |
          Write the term and the vote to a file before you send anything that depends on them, and read that file at startup. A
          leader records when each node last responded. If it hasn't heard from a majority in the last three seconds, it becomes a
          follower.
      - level: code
        text: |
          save:   Files.writeString(fresh, term + " " + votedFor, CREATE, TRUNCATE_EXISTING, SYNC);  Files.move(fresh, file, ATOMIC_MOVE);
                  Utils.flushDir(folder);
          timer:  if (role == LEADER && 1 + (nodes that have answered within 3 s) <= voters / 2) { role = FOLLOWER;  leader = nobody; }
