# Other answers, which FailureTestsCheck judges. One with a `message` is wrong, and its verdict must contain that text.
# `test` is the body of a test, in which `topics` exists. `edits` change our fixed monitor of that step.
# `source` replaces the test's @EnumSource. With `tier: release`, only a release's tests judge the answer.

# ---- wrong tests ----
- seen: always fails
  step: 1
  test: fail("monitor 1 is broken");
  message: "it fails: monitor 1 is broken"
- seen: looks at which monitor it has, after a real fault
  step: 1
  test: |
    topics.send(0, "c1=-18");
    var fault = cluster.next("OffsetCommit").failWith("REBALANCE_IN_PROGRESS");
    try (var monitor = new RunningMonitor(version, cluster)) {
        fault.await();
    }
    assertThat(version).isEqualTo(Version.CORRECT);
  message: the same version in every run
- seen: fails only in its first run
  step: 1
  test: assertThat(RUNS.incrementAndGet()).isGreaterThan(1);
  message: it fails for another reason
- seen: uses an error that the client retries
  step: 1
  test: |
    topics.send(0, "c1=-18");
    var fault = cluster.next("Fetch").failWith("NOT_LEADER_OR_FOLLOWER");
    try (var monitor = new RunningMonitor(version, cluster)) {
        fault.await();
        monitor.runUntil(() -> topics.committed("monitors", 0) == 1);
    }
  message: in spite of this fault
- seen: crashes the monitor, and asserts nothing
  step: 1
  test: |
    topics.send(0, "c1=-18");
    var fault = cluster.next("OffsetCommit").failWith("REBALANCE_IN_PROGRESS");
    try (var monitor = new RunningMonitor(version, cluster)) {
        fault.await();
    }
  message: your test doesn't notice it
- seen: forbids a repeat
  step: 1
  test: |
    topics.send(0, "c1=-18");
    var fault = cluster.next("OffsetCommit").failWith("REBALANCE_IN_PROGRESS");
    try (var monitor = new RunningMonitor(version, cluster)) {
        monitor.runUntil(() -> topics.committed("monitors", 0) == 1);
        assertThat(monitor.processed()).containsExactly("c1");
    }
  message: a correct monitor that goes back and retries
- seen: creates its rule too late
  step: 1
  test: |
    topics.send(0, "c1=-18");
    try (var monitor = new RunningMonitor(version, cluster)) {
        cluster.next("OffsetCommit").failWith("REBALANCE_IN_PROGRESS").await();
        monitor.runUntil(() -> topics.committed("monitors", 0) == 1);
    }
  message: create the rule before the start
- seen: demands a crash
  step: 2
  test: |
    topics.send(0, "c1=sensor error");
    cluster.next("Produce").failWith("TOPIC_AUTHORIZATION_FAILED");
    try (var monitor = new RunningMonitor(version, cluster)) {
        Topics.eventually().until(monitor::hasCrashed);
    }
  message: it waits for something that never happens
- seen: forbids a crash
  step: 2
  test: |
    topics.send(0, "c1=sensor error");
    cluster.next("Produce").failWith("TOPIC_AUTHORIZATION_FAILED");
    try (var monitor = new RunningMonitor(version, cluster)) {
        monitor.runUntil(() -> topics.committed("monitors", 0) == 1);
    }
    assertThat(topics.read("readings-dlt")).contains("c1=sensor error");
  message: a correct monitor that stops
- seen: has only one partition in the poll
  step: 3
  test: |
    var fault = cluster.next("OffsetCommit").failWith("REBALANCE_IN_PROGRESS");
    try (var monitor = new RunningMonitor(version, cluster)) {
        topics.send(0, "c1=-18");
        topics.send(1, "c2=-17");
        cluster.awaitNoLag("monitors");
        assertThat(monitor.processed()).contains("c1", "c2");
    }
  message: its bug needs another situation
- seen: looks only at the lag
  step: 3
  test: |
    topics.send(0, "c1=-18");
    topics.send(1, "c2=-17");
    cluster.next("OffsetCommit").failWith("REBALANCE_IN_PROGRESS");
    try (var monitor = new RunningMonitor(version, cluster)) {
        cluster.awaitNoLag("monitors");
    }
  message: is committed, but it was never processed
- seen: misspells the error
  step: 1
  test: cluster.next("OffsetCommit").failWith("REBALANCING");
  message: fails before it starts a RunningMonitor
- seen: uses an error that no monitor has to survive
  step: 1
  test: |
    topics.send(0, "c1=-18");
    cluster.next("OffsetCommit").failWith("GROUP_AUTHORIZATION_FAILED");
    try (var monitor = new RunningMonitor(version, cluster)) {
        monitor.runUntil(() -> topics.committed("monitors", 0) == 1);
    }
  message: Even a correct monitor doesn't get past this fault
- seen: asserts directly after the fault
  step: 1
  test: |
    topics.send(0, "c1=-18");
    var fault = cluster.next("OffsetCommit").failWith("REBALANCE_IN_PROGRESS");
    try (var monitor = new RunningMonitor(version, cluster)) {
        fault.await();
        assertThat(monitor.hasCrashed()).isFalse();
    }
  message: monitor.hasCrashed() || topics.committed("monitors", 0) == 1);
- seen: looks for the commit directly after the fault
  step: 2
  tier: release
  test: |
    topics.send(0, "c1=sensor error");
    var fault = cluster.next("Produce").failWith("TOPIC_AUTHORIZATION_FAILED");
    try (var monitor = new RunningMonitor(version, cluster)) {
        fault.await();
        assertThat(topics.committed("monitors", 0) == 0 || !topics.read("readings-dlt").isEmpty()).isTrue();
    }
  message: finds the bug only if the monitor is faster than the test
- seen: always starts the correct monitor
  step: 1
  tier: release
  test: |
    topics.send(0, "c1=-18");
    cluster.next("OffsetCommit").failWith("REBALANCE_IN_PROGRESS");
    try (var monitor = new RunningMonitor(Version.CORRECT, cluster)) {
        monitor.runUntil(() -> topics.committed("monitors", 0) == 1);
    }
  message: starts CORRECT, but never ONE

# ---- right tests ----
- seen: has its versions in a table
  step: 1
  tier: release
  source: CsvSource({"CORRECT", "ONE"})
  test: |
    topics.send(0, "c1=-18");
    cluster.next("OffsetCommit").failWith("REBALANCE_IN_PROGRESS");
    try (var monitor = new RunningMonitor(version, cluster)) {
        monitor.runUntil(() -> topics.committed("monitors", 0) == 1);
    }
- seen: expels the member, and sleeps
  step: 1
  test: |
    topics.send(0, "c1=-18");
    cluster.next("OffsetCommit").failWith("UNKNOWN_MEMBER_ID");
    try (var monitor = new RunningMonitor(version, cluster)) {
        Thread.sleep(10_000);
        assertThat(monitor.hasCrashed()).isFalse();
        cluster.awaitNoLag("monitors");
    }
- seen: refuses every dead letter, and asserts that nothing is committed
  step: 2
  test: |
    topics.send(0, "broken=-17");
    var fault = cluster.next(1_000_000, "Produce").forTopic("readings-dlt").failWith("TOPIC_AUTHORIZATION_FAILED");
    try (var monitor = new RunningMonitor(version, cluster)) {
        Topics.eventually().until(() -> fault.hits() > 0);
    }
    assertThat(topics.committed("monitors", 0)).isZero();
- seen: delays the dead letter, so that the commit overtakes it
  step: 2
  test: |
    topics.send(0, "c1=sensor error");
    cluster.next("Produce").delayBy(Duration.ofSeconds(2));
    try (var monitor = new RunningMonitor(version, cluster)) {
        monitor.runUntil(() -> topics.committed("monitors", 0) == 1);
        assertThat(topics.read("readings-dlt")).contains("c1=sensor error");
    }
- seen: sleeps in a loop until the dead letter is there
  step: 2
  tier: release
  test: |
    topics.send(0, "c1=sensor error");
    cluster.next("Produce").failWith("TOPIC_AUTHORIZATION_FAILED");
    try (var monitor = new RunningMonitor(version, cluster)) {
        while (!monitor.hasCrashed() && topics.read("readings-dlt").isEmpty()) {
            Thread.sleep(100);
        }
    }
- seen: waits for the readings themselves
  step: 3
  test: |
    topics.send(0, "c1=-18", "c2=-18");
    topics.send(1, "c3=-17", "c4=-17");
    cluster.next("OffsetCommit").failWith("REBALANCE_IN_PROGRESS");
    try (var monitor = new RunningMonitor(version, cluster)) {
        org.awaitility.Awaitility.await().untilAsserted(() -> assertThat(monitor.processed()).contains("c1", "c2", "c3", "c4"));
    }

# ---- wrong fixes ----
- seen: catches only the exception that it has seen
  step: 1
  edits: [{replace: "CommitFailedException | RebalanceInProgressException | TimeoutException", with: RebalanceInProgressException}]
  message: "crashes: CommitFailedException"
- seen: forgets the timeout
  step: 1
  edits: [{replace: " | TimeoutException e", with: " e"}]
  message: "crashes: TimeoutException"
- seen: catches everything, also the call of stop
  step: 1
  edits: [{replace: "CommitFailedException | RebalanceInProgressException | TimeoutException", with: Exception}]
  message: swallow the WakeupException
- seen: never commits
  step: 1
  edits: [{replace: "consumer.commitSync();", with: ""}]
  message: it does nothing for 3 seconds, and hasn't committed c1=-18
- seen: returns from run immediately
  step: 1
  edits: [{replace: "while (true) {", with: "while (uncommitted) {"}]
  message: run has returned
- seen: fixes only the unreadable record
  step: 2
  edits: [{replace: "deadLetters.add(record, e);", with: "background.submit(() -> { deadLetters.add(record, e); return null; });"}]
  message: broken=-17 is committed
- seen: fixes only the failed work
  step: 2
  edits: [{replace: "deadLetters.add(e);", with: "background.submit(() -> { deadLetters.add(e); return null; });"}]
  message: c2=sensor error is committed
- seen: gives a dead letter up after three attempts
  step: 2
  edits:
    - replace: deadLetters.add(e);
      with: for (var i = 0; i < 3; i++) { try { deadLetters.add(e); break; } catch (ExecutionException again) { } }
  message: c2=sensor error is committed without that
- seen: polls between its attempts, and gives a dead letter up after twenty
  step: 2
  tier: release
  edits:
    - {replace: "deadLetters.add(e);", with: "background.submit(() -> { deadLetters.add(e); return null; }).get();"}
    - replace: deadLetters.add(record, e);
      with: |
        class Refusals { static int count; }
        try { deadLetters.add(record, e); } catch (ExecutionException again) {
            if (++Refusals.count % 20 != 0) { consumer.seek(partition, record.offset()); return; }
        }
  message: broken=-17 is committed without that
- seen: crashes at each bad reading
  step: 2
  edits: [{replace: "deadLetters.add(e);", with: "if (e != null) { throw e; }"}]
  message: "crashes: RecordDeserializationException"
- seen: turns the loss into the crash of bug 1
  step: 3
  edits:
    - replace: "} catch (CommitFailedException | RebalanceInProgressException | TimeoutException e) {"
      with: "} catch (IllegalStateException e) {"
  message: "crashes: RebalanceInProgressException"
- seen: catches only one exception inside the loop
  step: 3
  edits:
    - replace: process(partition, records.records(partition));
      with: |
        process(partition, records.records(partition));
        try {
            consumer.commitSync(Map.of(partition, new OffsetAndMetadata(consumer.position(partition))));
        } catch (RebalanceInProgressException e) { }
  message: it was never processed
- seen: commits the positions of all partitions in the loop, without waiting
  step: 3
  edits:
    - replace: process(partition, records.records(partition));
      with: process(partition, records.records(partition)); consumer.commitAsync();
  message: is committed without that
- seen: waits five seconds for a dead letter, and then goes on
  step: 2
  edits:
    - replace: deadLetters.add(e);
      with: |
        try { background.submit(() -> { deadLetters.add(e); return null; }).get(5, TimeUnit.SECONDS); }
        catch (java.util.concurrent.TimeoutException slow) { }
  message: reaches its timeout of 5 s
- seen: drops a dead letter when the producer has timed out
  step: 2
  tier: release
  edits:
    - replace: deadLetters.add(e);
      with: try { deadLetters.add(e); } catch (ExecutionException x) { if (!(x.getCause() instanceof TimeoutException)) throw x; }
  message: REQUEST_TIMED_OUT
- seen: waits in a way that lab can't shorten
  step: 2
  tier: release
  edits:
    - replace: deadLetters.add(e);
      with: |
        java.util.concurrent.Callable<Void> letter = () -> { deadLetters.add(e); return null; };
        background.invokeAll(List.of(letter), 5, TimeUnit.MINUTES).getFirst().get();
  message: lab can't shorten this wait

# ---- right fixes ----
- seen: sleeps after a failed commit, and asks for the committed offsets
  step: 1
  tier: release
  edits:
    - replace: // We try again after the next poll.
      with: try { Thread.sleep(8_000, 0); } catch (InterruptedException stop) { } consumer.committed(consumer.assignment());
- seen: leaves a failed commit to the next one
  step: 1
  tier: release
  edits: [{replace: "// We try again after the next poll.", with: "uncommitted = false;"}]
- seen: commits without waiting
  step: 1
  tier: release
  edits: [{replace: "consumer.commitSync();", with: "consumer.commitAsync();"}]
- seen: waits for the other thread
  step: 2
  tier: release
  edits:
    - {replace: "deadLetters.add(e);", with: "background.submit(() -> { deadLetters.add(e); return null; }).get();"}
    - replace: deadLetters.add(record, e);
      with: background.submit(() -> { deadLetters.add(record, e); return null; }).get();
- seen: retries a dead letter until it's stored
  step: 2
  tier: release
  edits:
    - replace: deadLetters.add(e);
      with: while (true) { try { deadLetters.add(e); break; } catch (ExecutionException again) { TimeUnit.SECONDS.sleep(5); } }
    - replace: deadLetters.add(record, e);
      with: try { deadLetters.add(record, e); } catch (ExecutionException again) { consumer.seek(partition, record.offset()); return; }
- seen: keeps the commit in the loop, and catches its exceptions there
  step: 3
  tier: release
  edits:
    - replace: process(partition, records.records(partition));
      with: |
        process(partition, records.records(partition));
        try {
            consumer.commitSync(Map.of(partition, new OffsetAndMetadata(consumer.position(partition))));
        } catch (CommitFailedException | RebalanceInProgressException | TimeoutException e) { }
