lab: "42"
name: failure-tests
title: Write a failure test
packageName: shipping
learn: find three bugs of a consumer with tests that make the broker fail, and fix them
moment: Your three monitors take turns in one group. Each has a commit rejected, and no reading is lost.

steps:
  - number: 1
    title: A deployment kills the other monitors
    kind: core
    minutes: 30
    file: YourTest.java, Monitor1.java
    hints:
      - level: question
        text: |
          A new instance starts a rebalance. Which request of an old monitor can the broker then reject? You don't need a
          second monitor to get that answer.
      - level: idea
        text: |
          Send a reading, let the next OffsetCommit fail with REBALANCE_IN_PROGRESS, and start the monitor. After the fault,
          send another reading, and check that it's processed. A monitor may process a reading twice.
      - level: idea
        text: |
          For the fix: the work is done, so a failed commit costs a repeat at worst. Keep polling, and commit again. The Javadoc
          of commitSync lists several exceptions. Three of them go away by themselves, and one is how stop() works.
      - level: code
        text: |
          var fault = cluster.next("OffsetCommit").failWith("REBALANCE_IN_PROGRESS");

          } catch (CommitFailedException | RebalanceInProgressException | TimeoutException e) {

          That TimeoutException is Kafka's, from org.apache.kafka.common.errors.

  - number: 2
    title: A bad reading is nowhere to be found
    kind: core
    minutes: 30
    file: YourTest.java, Monitor2.java
    hints:
      - level: question
        text: |
          Which request stores a dead letter, and with which error does a broker refuse it for good? One correct monitor then
          stops, and another retries. What is true for both once the reading's offset is committed?
      - level: idea
        text: |
          Send a bad reading, and let the next Produce fail with TOPIC_AUTHORIZATION_FAILED. A crash makes runUntil fail, so
          wait with Topics.eventually() for the crash or the commit. Then start a second monitor, and read the dead letters.
      - level: idea
        text: |
          For the fix: who looks at the result of background.submit? The monitor must know that a dead letter is stored before
          it commits. It writes dead letters in two places, and "broken=-17" reaches the second.
      - level: code
        text: |
          Topics.eventually().until(() -> first.hasCrashed() || topics.committed("monitors", 0) == 1);

          In the monitor, call deadLetters.add directly, in both places.

  - number: 3
    title: Good readings are skipped
    kind: core
    minutes: 25
    file: YourTest.java, Monitor3.java
    hints:
      - level: question
        text: |
          This bug needs the same fault as the first. Follow the exception of a rejected commit from where it's thrown to where
          it's caught. Which lines does it jump over?
      - level: question
        text: |
          The exception ends the loop over the partitions. What must one poll return, so that the loop still has work to do
          then? And where has that poll left the positions?
      - level: idea
        text: |
          Send a reading to each partition before the monitor starts, so that one poll returns both. Use REBALANCE_IN_PROGRESS,
          after which the member keeps its partitions. Wait for both commits, and then look at monitor.processed().
      - level: idea
        text: |
          For the fix: after a poll, either process each record or seek back to it. So a failed commit must not end the loop.
      - level: code
        text: |
          topics.send(0, "c1=-18");
          topics.send(1, "c2=-17");

          In the monitor, delete the commit in the loop, or catch its three exceptions inside the loop.
