package brokerfromscratch.checks.runbooks;

import static brokerfromscratch.checks.runbooks.KafkaCluster.until;
import static java.util.stream.Collectors.joining;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Replaces a broker's or a controller's disk, at the machine that has lost it. */
final class DiskOperator extends Operator {
    private record Partition(String topic, String index, List<Integer> replicas) {
        String name() {
            return topic + "-" + index;
        }
    }

    private static final Pattern PARTITION = Pattern.compile("Topic: (\\S+)\\s+Partition: (\\d+).*?Replicas: ([\\d,]+)");

    private Instant lostAt;
    private Instant clientsStoppedAt;
    private String clusterId;
    private boolean isDynamic;
    private List<Partition> leaderless = List.of();
    /** For each partition's name, its survivors, beginning with the fullest. */
    private final Map<String, List<Integer>> fullest = new HashMap<>();
    private final Set<List<String>> hanging = new LinkedHashSet<>();
    private List<Map<String, String>> groups;
    /** Commands that a later step repeats. */
    private String describeQuorum;
    private String underReplicated;
    private String findHanging;
    private String describeGroups;

    DiskOperator() {
        brokerDisk("broker-disk");
        noLeader("no-leader");
        correctOffsets("correct-offsets");
        controllerDisk("controller-disk");
    }

    /** Follows the runbook to which the page sends this kind of node. */
    void replaceDisk() throws Exception {
        lostAt = Instant.now();
        if (!machine.isBroker()) {
            follow("controller-disk", 1, 3);
            makeVoter();
            return;
        }
        follow("broker-disk", 1, 2);
        if (leaderless.isEmpty()) {
            finishUsualCase();
        } else {
            follow("no-leader");
            follow("correct-offsets");
        }
    }

    private void finishUsualCase() throws Exception {
        follow("broker-disk", 3, 6);
        if (machine.isController()) {
            follow("controller-disk", 2, 2);
            makeVoter();
        }
    }

    private void makeVoter() throws Exception {
        follow("controller-disk", 4, isDynamic ? 6 : 4);
    }

    private void brokerDisk(String section) {
        step(section, "Start all other nodes, and wait until the controller has given up on the lost broker", () -> {
            cluster.start(cluster.those(node -> node != machine && !node.isRunning()));
            for (var survivor : cluster.those(node -> node != machine && node.isBroker())) {
                until("only the lost broker is fenced",
                    () -> fenced(run(1, "127.0.0.1:9092", survivor.address())).equals(List.of(machine.id)));
            }
        });
        step(section, "Look for partitions without a leader", () -> leaderless = partitions(run(1)));
        step(section, "Check the surviving controllers", () -> {
            checkControllers();
            clusterId = find("ClusterId:\\s+(\\S+)", run(2));
        });
        step(section, "Check that the empty broker can't erase anything", () -> {
            assertThat(fenced(run(1))).containsExactly(machine.id);
            assertThat(partitions(run(2))).allMatch(partition -> survivors(partition).isEmpty());
        });
        step(section, "Format the new disk, and start the broker with its old configuration", this::formatAndStart);
        step(section, "Wait until it has copied its replicas", () -> {
            until("no broker is fenced", () -> fenced(run(1)).isEmpty());
            underReplicated = command(2);
            until("the replicas are copied",
                () -> partitions(succeed(underReplicated)).stream().allMatch(left -> survivors(left).isEmpty()));
        });
    }

    private void noLeader(String section) {
        step(section, "Stop the clients of the listed topics", () -> {
            applications.close();
            clientsStoppedAt = Instant.now();
        });
        step(section, "Find each listed partition's fullest survivor", () -> {
            for (var partition : leaderless) {
                fullest.put(partition.name(), fullestFirst(partition));
            }
        });
        step(section, "Put the fullest survivors first", () -> {
            var example = find("\\[(\\{.*})]", step.listing());
            var moves = leaderless.stream().filter(partition -> !isFullestFirst(partition)).map(partition -> example
                .replace(": 0,", ": " + partition.index + ",").replace("readings", partition.topic)
                .replace("[3, 2]", fullest.get(partition.name()).toString())).collect(joining(", "));
            Files.writeString(machine.folder.resolve("fullest.json"), step.listing().replace(example, moves));
            Files.writeString(machine.folder.resolve("original.json"), find("Current partition.*\\s+(\\{.*})", run(1)));
        });
        step(section, "Check the survivors and their order", () -> {
            assertThat(fenced(run(1))).containsExactly(machine.id);
            assertThat(partitions(run(2))).allMatch(this::isFullestFirst);
        });
        step(section, "Elect surviving replicas", () -> assertThat(type(command(1)).output()).contains("Successfully"));
        step(section, "Replace the disk", () -> {
            finishUsualCase();
            if (succeed(underReplicated).contains("Leader: none")) {
                cluster.stop(List.of(machine));
                cluster.start(List.of(machine));
                cluster.awaitInSync();
            }
        });
        step(section, "Give the broker back the replicas that your plan took away", () -> {
            run(1);
            var moves = Files.readString(machine.folder.resolve("original.json")).split("\"topic\"").length - 1;
            until("all moves are complete", () -> run(2).lines().filter(line -> line.endsWith("is completed.")).count() == moves);
        });
    }

    private void correctOffsets(String section) {
        step(section, "Look for hanging transactions", () -> {
            until("the clients have been stopped for a minute", () -> Instant.now().isAfter(clientsStoppedAt.plusSeconds(60)));
            until("no transaction is ongoing", () -> !run(1).contains("Ongoing"));
            findHanging = command(2);
            findHanging();
        });
        step(section, "Abort each one", () -> {
            for (var found : hanging) {
                run(1, "readings", found.get(0), "--partition 0", "--partition " + found.get(1), "START_OFFSET", found.get(2));
            }
            findHanging();
            assertThat(hanging).isEmpty();
        });
        step(section, "Compare the groups with your notes", () -> {
            describeGroups = command(1);
            groups = table(succeed(describeGroups), "LAG");
        });
        step(section, "Where `LAG` is negative, move the group back to the end of the log", () -> {
            for (var row : negativeLags()) {
                run(1, "monitor", row.get("GROUP"), "readings:0,2", row.get("TOPIC") + ":" + row.get("PARTITION"));
            }
        });
        step(section, "Where a group or one of its partitions is missing, set it to the beginning", () -> {
            for (var missing : missingOffsets()) {
                run(1, "monitor", missing.get(0), "readings:1", missing.get(1) + ":" + missing.get(2));
            }
        });
        step(section, "If `+__transaction_state+` had no leader, give each transactional producer a new `transactional.id`",
            () -> applications.transactionalId = "billing-2");
        step(section, "Check the offsets, and start the clients", () -> {
            groups = table(succeed(describeGroups), "LAG");
            assertThat(negativeLags()).isEmpty();
            assertThat(missingOffsets()).isEmpty();
        });
    }

    private void controllerDisk(String section) {
        step(section, "Check the surviving controllers", this::checkControllers);
        step(section, "Find the cluster's id and quorum type", () -> {
            clusterId = find("ClusterId:\\s+(\\S+)", run(1));
            isDynamic = find("kraft.version.*FinalizedVersionLevel: (\\d)", run(2)).equals("1");
        });
        step(section, "Format the new disk, and start the node with its old configuration", this::formatAndStart);
        step(section, "Wait until the node has caught up",
            () -> until("the node has no lag", () -> ownRow(isDynamic ? "Observer" : "Follower").get("Lag").equals("0")));
        step(section, "Put the node's settings and your login in one file", () -> {
            run(1);
            run(2);
        });
        step(section, "Remove the voter with the lost disk's `DirectoryId`, and add the new one", () -> {
            var newId = ownRow("Observer").get("DirectoryId");
            var oldId = ownRow("Follower").get("DirectoryId");
            runOnLeader(command(1, "-id 13", "-id " + machine.id, "OLD_DIRECTORY_ID", oldId));
            runOnLeader(command(2));
            until("the new disk is a follower without lag",
                () -> ownRow("Follower").entrySet().containsAll(Map.of("DirectoryId", newId, "Lag", "0").entrySet()));
        });
    }

    /** Repeats a command after the one failure for which the page says so. */
    private void runOnLeader(String command) {
        until("the command reaches the active controller", () -> {
            var ended = type(command);
            var isMisdirected = ended.output().contains("NotLeaderOrFollowerException");
            assertThat(isMisdirected || ended.exitCode() == 0).as("%s failed:%n%s", command, ended.output()).isTrue();
            return !isMisdirected;
        });
    }

    private void formatAndStart() throws IOException {
        run(1, "CLUSTER_ID", clusterId);
        machine.start(command(2));
    }

    private void checkControllers() {
        describeQuorum = command(1);
        until("the surviving controllers have caught up", () -> survivorsCaughtUp(succeed(describeQuorum)));
    }

    private boolean survivorsCaughtUp(String quorum) {
        var caughtUp = table(quorum, "Status").stream().filter(row -> row.get("Status").matches("Leader|Follower"))
            .filter(row -> Long.parseLong(row.get("LastCaughtUpTimestamp")) > lostAt.toEpochMilli())
            .map(row -> Integer.parseInt(row.get("NodeId"))).toList();
        return cluster.controllers().stream().allMatch(node -> node == machine || caughtUp.contains(node.id));
    }

    private Map<String, String> ownRow(String status) throws IOException {
        return table(succeed(describeQuorum), "Status").stream()
            .filter(row -> row.get("NodeId").equals("" + machine.id) && row.get("Status").equals(status))
            .findFirst().orElseThrow();
    }

    /** Our logs have one segment. An empty one has no batch, so it comes last. */
    private List<Integer> fullestFirst(Partition partition) throws IOException {
        var batches = new HashMap<Integer, String>();
        for (int id : survivors(partition)) {
            var batch = run(1, "LOG_DIR/readings-0", "../node-" + id + "/disk/" + partition.name());
            batches.put(id, batch + " partitionLeaderEpoch: -1 lastOffset: -1");
        }
        var byEpoch = Comparator.<Integer>comparingLong(id -> number("partitionLeaderEpoch", batches.get(id)));
        var byEnd = byEpoch.thenComparingLong(id -> number("lastOffset", batches.get(id)));
        return survivors(partition).stream().sorted(byEnd.reversed()).toList();
    }

    private boolean isFullestFirst(Partition partition) {
        return survivors(partition).equals(fullest.get(partition.name()));
    }

    private List<Integer> survivors(Partition partition) {
        return partition.replicas.stream().filter(id -> id != machine.id).toList();
    }

    private void findHanging() throws IOException {
        hanging.clear();
        for (var broker : cluster.brokers()) {
            table(succeed(findHanging.replace("--broker-id 1", "--broker-id " + broker.id)), "StartOffset")
                .forEach(row -> hanging.add(List.of(row.get("Topic"), row.get("Partition"), row.get("StartOffset"))));
        }
    }

    private List<Map<String, String>> negativeLags() {
        return groups.stream().filter(row -> row.get("LAG").matches("-\\d+")).toList();
    }

    /** Returns the group, topic and partition of each offset that our notes have, but Kafka doesn't. */
    private List<List<String>> missingOffsets() {
        var missing = new ArrayList<List<String>>();
        applications.groups.forEach(group -> applications.partitions
            .forEach(partition -> missing.add(List.of(group, partition.topic(), "" + partition.partition()))));
        groups.stream().filter(row -> !row.get("CURRENT-OFFSET").equals("-"))
            .forEach(row -> missing.remove(List.of(row.get("GROUP"), row.get("TOPIC"), row.get("PARTITION"))));
        return missing;
    }

    private static List<Integer> fenced(String endpoints) {
        return table(endpoints, "STATE").stream().filter(row -> row.get("STATE").equals("fenced"))
            .map(row -> Integer.parseInt(row.get("ID"))).toList();
    }

    private static List<Partition> partitions(String output) {
        return PARTITION.matcher(output).results().map(line ->
            new Partition(line.group(1), line.group(2), Stream.of(line.group(3).split(",")).map(Integer::valueOf).toList()))
            .toList();
    }

    private static long number(String name, String batch) {
        return Long.parseLong(find(name + ": (-?\\d+)", batch));
    }
}
