package brokerfromscratch.checks.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import brokerfromscratch.testkit.SimClient;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import minibroker.simulator.SeededRuns.Run;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.message.ConsumerGroupHeartbeatRequestData;
import org.apache.kafka.common.message.ConsumerGroupHeartbeatRequestData.TopicPartitions;
import org.apache.kafka.common.message.ConsumerGroupHeartbeatResponseData;
import org.apache.kafka.common.message.OffsetCommitRequestData;
import org.apache.kafka.common.message.OffsetCommitRequestData.OffsetCommitRequestPartition;
import org.apache.kafka.common.message.OffsetCommitRequestData.OffsetCommitRequestTopic;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.ConsumerGroupHeartbeatResponse;

/**
 * A consumer with {@code group.protocol=consumer} that reads one topic, and is unreliable in the ways that the protocol allows:
 * it loses responses, is slow to give up partitions, pauses, and restarts. It fails the run when it finds a second owner.
 */
final class SimulatedMember {
    private static final String GROUP = "monitors";
    private static final short HEARTBEAT_VERSION = 1;
    private static final short COMMIT_VERSION = 9;
    private static final int REBALANCE_TIMEOUT_MS = 300_000;
    private static final int LONGEST_PAUSE_MS = 70_000;
    /** A session has 45 s. A replaced coordinator can still answer for as long as one fault lasts, and a request takes time. */
    private static final int MAY_BE_REMOVED_MS = 45_000 - 12_000 - 5_000;

    final SortedSet<Integer> reading = new TreeSet<>();
    int epoch;
    boolean isUnreliable = true;

    private final String name;
    private final boolean isStatic;
    private final String topic;
    private final List<SimulatedMember> group;
    private final Run run;
    private final SimulatedCluster cluster;
    private final SimClient client;
    private final Set<Integer> takenOver = new TreeSet<>();        // it still reads them, but it was silent for too long
    private Set<Integer> assigned = Set.of();
    private Set<Integer> reported;                                 // null: the next heartbeat has all fields
    private Uuid topicId;
    private int process;
    private long answeredMs;

    /** Call this in an event of the clients' machine. */
    SimulatedMember(String name, boolean isStatic, String topic, List<SimulatedMember> group, Run run, SimulatedCluster cluster) {
        this.name = name;
        this.isStatic = isStatic;
        this.topic = topic;
        this.group = group;
        this.run = run;
        this.cluster = cluster;
        this.client = cluster.newClient();
        client.later(this::heartbeat);
    }

    private boolean oneIn(int times) {
        return isUnreliable && run.random().nextInt(times) == 0;
    }

    private void after(int longestMs, Runnable next) {
        cluster.clients.loop().schedule(100 + run.random().nextInt(longestMs), next);
    }

    private void work() {
        if (!oneIn(2)) {
            reading.retainAll(assigned);
        }
        if (oneIn(150)) {
            say("pauses");
            after(LONGEST_PAUSE_MS, this::commit);
        } else if (epoch > 0 && oneIn(30)) {
            restart();
        } else {
            after(600, oneIn(4) ? this::commit : this::heartbeat);
        }
    }

    // ---- requests ----

    private ConsumerGroupHeartbeatRequestData request(int withEpoch) {
        return new ConsumerGroupHeartbeatRequestData().setGroupId(GROUP).setMemberId(name + "-" + process)
                .setInstanceId(isStatic ? name : null).setMemberEpoch(withEpoch);
    }

    private void heartbeat() {
        var request = request(epoch);
        if (reported == null) {
            request.setRebalanceTimeoutMs(REBALANCE_TIMEOUT_MS).setSubscribedTopicNames(List.of(topic));
        }
        if (!reading.equals(reported)) {
            reported = Set.copyOf(reading);
            request.setTopicPartitions(reading.isEmpty() ? List.of()
                    : List.of(new TopicPartitions().setTopicId(topicId).setPartitions(List.copyOf(reading))));
        }
        client.ask(ApiKeys.CONSUMER_GROUP_HEARTBEAT, HEARTBEAT_VERSION, request, response -> {
            response.filter(arrives -> !oneIn(8)).map(each -> ((ConsumerGroupHeartbeatResponse) each).data())
                    .ifPresentOrElse(this::answered, () -> reported = null);
            work();
        });
    }

    private void answered(ConsumerGroupHeartbeatResponseData response) {
        var error = Errors.forCode(response.errorCode());
        if (error == Errors.NONE) {
            answeredMs = cluster.simulation.nowMs();
            epoch = response.memberEpoch();
            Optional.ofNullable(response.assignment()).ifPresent(this::receive);
            return;
        }
        reported = null;
        switch (error) {
            case NOT_COORDINATOR, COORDINATOR_NOT_AVAILABLE, COORDINATOR_LOAD_IN_PROGRESS -> client.disconnect("wrong broker");
            case UNKNOWN_MEMBER_ID, FENCED_MEMBER_EPOCH, UNRELEASED_INSTANCE_ID -> dropEverything("gets " + error);
            default -> throw new AssertionError(name + " gets " + error);
        }
    }

    private void receive(ConsumerGroupHeartbeatResponseData.Assignment assignment) {
        assignment.topicPartitions().forEach(each -> topicId = each.topicId());
        assigned = new TreeSet<>(assignment.topicPartitions().stream().flatMap(each -> each.partitions().stream()).toList());
        for (var partition : assigned) {
            if (reading.add(partition)) {
                say("reads " + partition + " in epoch " + epoch);
                group.stream().filter(other -> other != this && other.reading.contains(partition))
                        .forEach(other -> other.isTakenOver(partition, name));
            }
        }
    }

    private void isTakenOver(int partition, String by) {
        assertThat(cluster.simulation.nowMs() - answeredMs).as("%s gets partition %d, which %s reads. Its ms of silence",
                by, partition, name).isGreaterThan(MAY_BE_REMOVED_MS);
        takenOver.add(partition);
    }

    private void commit() {
        var isTooLate = reading.stream().anyMatch(takenOver::contains);
        var partitions = reading.stream().map(each -> new OffsetCommitRequestPartition().setPartitionIndex(each)).toList();
        var request = new OffsetCommitRequestData().setGroupId(GROUP).setMemberId(name + "-" + process)
                .setGenerationIdOrMemberEpoch(epoch)
                .setTopics(List.of(new OffsetCommitRequestTopic().setName(topic).setPartitions(partitions)));
        client.ask(ApiKeys.OFFSET_COMMIT, COMMIT_VERSION, request, response -> {
            var isAccepted = response.filter(each -> each.errorCounts().containsKey(Errors.NONE)).isPresent();
            assertThat(isTooLate && isAccepted).as("%s commits %s, of which it has lost %s", name, reading, takenOver).isFalse();
            heartbeat();
        });
    }

    private void restart() {
        dropEverything("restarts");
        client.ask(ApiKeys.CONSUMER_GROUP_HEARTBEAT, HEARTBEAT_VERSION, request(isStatic ? -2 : -1), ignored -> {
            process++;
            after(3_000, this::heartbeat);
        });
    }

    private void dropEverything(String why) {
        if (epoch > 0) {
            say(why);
        }
        epoch = 0;
        reading.clear();
        takenOver.clear();
        assigned = Set.of();
        reported = null;
    }

    private void say(String what) {
        run.say("%6d ms  %s %s", cluster.simulation.nowMs(), name, what);
    }

    @Override
    public String toString() {
        return name + " reads " + reading + " in epoch " + epoch;
    }
}
