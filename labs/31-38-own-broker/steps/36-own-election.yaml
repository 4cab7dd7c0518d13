lab: "36"
name: own-election
title: Three processes, one leader
packageName: ownbroker
minutes: 210
taskMinutes: 90
learn: "let three processes find each other, and elect one leader"
moment: "An unmodified Admin sees a leader, and another one after it is killed."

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
          Node 1 must tell clients the address of node 2. Its settings have an address for node 2, but which one?
      - level: idea
        text: |
          Listen on your own address in controller.quorum.voters, with the code that you have for clients. Start a thread for each other node, which connects,
          sends a message ten times a second, and reads the answer. Each message has the id and the advertised address of its sender.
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
    taskMinutes: 40
    file: Election.java, Raft.java
    hints:
      - level: question
        text: |
          All three nodes start together, and none hears from a leader. What keeps them from voting for themselves, again and again?
      - level: idea
        text: |
          A node has a term, a role, and its vote in this term. After a random time without a heartbeat, it raises the term, votes for itself, and asks the
          others. Two votes make it the leader, which sends heartbeats. Any message with a higher term makes a node a follower in that term.
      - level: code
        text: |
          any message or answer:  if (its term > term) { term = its term;  votedFor = nobody;  role = FOLLOWER;  leader = nobody; }
          VOTE:       yes = its term == term && (votedFor == nobody || votedFor == sender);  if (yes) { votedFor = sender;  restart the timer; }
          HEARTBEAT:  if (its term == term) { role = FOLLOWER;  leader = sender;  restart the timer; }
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
          A node votes, crashes, and is back within the same term. What does it answer to a second candidate? And how does a leader learn that it is alone?
      - level: idea
        text: |
          Write the term and the vote to a file before you send anything that depends on them, and read the file at the start. A leader notes when each node last answered.
          Without a majority in the last three seconds, it becomes a follower.
      - level: code
        text: |
          save:   Files.writeString(fresh, term + " " + votedFor, CREATE, TRUNCATE_EXISTING, SYNC);  Files.move(fresh, file, ATOMIC_MOVE);
                  Utils.flushDir(folder);
          timer:  if (role == LEADER && 1 + (nodes that have answered within 3 s) <= voters / 2) { role = FOLLOWER;  leader = nobody; }
