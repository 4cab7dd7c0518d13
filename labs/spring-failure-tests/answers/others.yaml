# Other answers, which FailureTestsCheck judges. labs/failure-tests/answers/others.yaml explains the fields.

# ---- wrong tests ----
- seen: looks at which listener it has
  step: 1
  test: assertThat(version).isEqualTo(Version.CORRECT);
  message: the same version in every run
- seen: rejects a commit, which Spring survives
  step: 1
  test: |
    topics.send(0, "c1=-18");
    cluster.next("OffsetCommit").failWith("COORDINATOR_LOAD_IN_PROGRESS");
    try (var monitor = new RunningMonitor(version, cluster)) {
        monitor.runUntil(() -> topics.committed("monitors", 0) == 1);
    }
  message: its bug needs another situation
- seen: forbids a stop
  step: 2
  test: |
    topics.send(0, "c1=sensor error");
    cluster.next("Produce").failWith("TOPIC_AUTHORIZATION_FAILED");
    try (var monitor = new RunningMonitor(version, cluster)) {
        monitor.runUntil(() -> topics.committed("monitors", 0) == 1);
    }
    assertThat(topics.read("readings-dlt")).contains("c1=sensor error");
  message: a correct listener that stops
- seen: looks only at the lag
  step: 3
  test: |
    topics.send(0, "flaky=-18", "c2=-17");
    try (var monitor = new RunningMonitor(version, cluster)) {
        cluster.awaitNoLag("monitors");
    }
  message: flaky=-18 is committed, but it was never processed

# ---- right tests ----
- seen: takes the permission for the group away
  step: 1
  test: |
    cluster.next("JoinGroup").failWith("GROUP_AUTHORIZATION_FAILED");
    try (var monitor = new RunningMonitor(version, cluster)) {
        topics.send(1, "c1=-18");
        Topics.eventually().until(() -> monitor.processed().contains("c1"));
    }
- seen: waits for a reading that never comes again
  step: 3
  test: |
    topics.send(0, "flaky=-18");
    try (var monitor = new RunningMonitor(version, cluster)) {
        monitor.runUntil(() -> monitor.processed().contains("flaky"));
    }

# ---- wrong fixes ----
- seen: lets the error handler retry, which never sees this exception
  step: 1
  edits:
    - {replace: "spring.kafka.listener.auth-exception-retry-interval=10s", with: ""}
    - replace: return handler;
      with: handler.addRetryableExceptions(org.apache.kafka.common.errors.AuthorizationException.class); return handler;
  message: its listener has stopped
- seen: waits only in the listener
  step: 2
  edits: [{replace: ".join(),", with: ","}]
  message: the error handler's recoverer takes over
- seen: waits only in the error handler
  step: 2
  edits: [{replace: ".join();", with: ";"}]
  message: c2=sensor error is committed without that
- seen: flushes, which reports no failure
  step: 2
  edits: [{replace: ".join();", with: "; template.flush();"}]
  message: c2=sensor error is committed without that
- seen: acknowledges the reading that has timed out
  step: 3
  edits: [{replace: "throw e;", with: "ack.acknowledge();"}]
  message: flaky=-17 is committed without that
- seen: makes a dead letter of it
  step: 3
  edits: [{replace: "throw e;", with: "template.send(\"readings-dlt\", record.key(), record.value()).join(); ack.acknowledge();"}]
  message: flaky=-17 has become a dead letter
- seen: tries twice more by itself, and then skips the reading
  step: 3
  edits:
    - replace: throw e;
      with: |
        for (var i = 0; i < 2; i++) {
            try { work.process(record.key(), Integer.parseInt(record.value())); ack.acknowledge(); return; }
            catch (SocketTimeoutException again) { }
        }
  message: slow=-17 is committed without that

# ---- right fixes ----
- seen: restarts the container
  step: 1
  tier: release
  edits:
    - {replace: "spring.kafka.listener.auth-exception-retry-interval=10s", with: ""}
    - replace: // end::handler[]
      with: |
        @Bean
        org.springframework.kafka.config.ContainerCustomizer<Object, Object,
                org.springframework.kafka.listener.ConcurrentMessageListenerContainer<Object, Object>> restarts() {
            return container -> container.getContainerProperties().setRestartAfterAuthExceptions(true);
        }
- seen: asks for the reading again with nack, and pauses as long as it would at work
  step: 3
  tier: release
  edits:
    - {replace: "throw e;", with: "ack.nack(java.time.Duration.ofSeconds(10));"}
    - {replace: "new FixedBackOff(10, 2)", with: "new FixedBackOff(10_000, 2)"}
- seen: uses retry topics
  step: 3
  tier: release
  edits:
    - replace: "@KafkaListener("
      with: |
        @org.springframework.kafka.annotation.RetryableTopic(exclude = NumberFormatException.class,
            backOff = @org.springframework.kafka.annotation.BackOff(delay = 5_000))
        @KafkaListener(
