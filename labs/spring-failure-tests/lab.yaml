lab: "43"
name: spring-failure-tests
title: Write a failure test in Spring
packageName: shipping
learn: find three bugs of a Spring Boot listener with failure tests, and fix them
moment: Your three listeners take turns in one group. Each lacks a permission for a moment, and no reading is lost.

steps:
  - number: 1
    title: The application is up, but reads nothing
    kind: core
    minutes: 30
    file: YourSpringTest.java, Listener1.java
    hints:
      - level: question
        text: |
          With which request does a consumer read, and what does a broker answer if the permission is missing? Is that answer
          needed more than once?
      - level: idea
        text: |
          Send a reading, let the next Fetch fail with TOPIC_AUTHORIZATION_FAILED, and start the monitor. After the fault, wait
          for that reading's commit.
      - level: idea
        text: |
          For the fix: poll throws this exception, so it reaches neither your method nor the error handler. The listener's
          container treats it as fatal, unless a property under spring.kafka.listener tells it to try again.
      - level: code
        text: |
          var fault = cluster.next("Fetch").failWith("TOPIC_AUTHORIZATION_FAILED");

          spring.kafka.listener.auth-exception-retry-interval=10s

  - number: 2
    title: A bad reading is nowhere to be found
    kind: core
    minutes: 30
    file: YourSpringTest.java, Listener2.java
    hints:
      - level: question
        text: |
          Which request stores a dead letter, and with which error does a broker refuse it for good? One correct listener then
          stops, and another retries. What is true for both once the reading's offset is committed?
      - level: idea
        text: |
          Send a bad reading, and let the next Produce fail with TOPIC_AUTHORIZATION_FAILED. A stop makes runUntil fail, so
          wait with Topics.eventually() for hasCrashed() or the commit. Then start a second monitor, and read the dead letters.
      - level: idea
        text: |
          For the fix: what does template.send return, and who looks at it? Spring commits when your method or the recoverer
          returns. Both write dead letters, and "broken=-17" reaches the recoverer.
      - level: code
        text: |
          Topics.eventually().until(() -> first.hasCrashed() || topics.committed("monitors", 0) == 1);

          In the listener, add .join() to both calls of send.

  - number: 3
    title: Good readings are skipped
    kind: core
    minutes: 25
    file: YourSpringTest.java, Listener3.java
    hints:
      - level: question
        text: |
          This bug needs no fault of the broker, only a slow alarm service. What does the listener do when its work times out,
          and is the comment there true?
      - level: question
        text: |
          Kafka doesn't store an acknowledgement for each record, but one offset for each partition. What does acknowledging
          the next reading say about this one?
      - level: idea
        text: |
          Send a reading of the container "flaky", and a good one after it to the same partition. Wait for the commit of both,
          and then look at monitor.processed().
      - level: idea
        text: |
          For the fix: a consumer reads a record again only if somebody seeks back to it. Spring's error handler does that, and
          so does a method of Acknowledgment.
      - level: code
        text: |
          topics.send(0, "flaky=-18", "c2=-17");

          In the listener, let the exception escape, or call ack.nack(Duration.ofMillis(100)).
