package brokerfromscratch.checks.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import brokerfromscratch.testkit.SimClient;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.Supplier;
import minibroker.simulator.SeededRuns.Run;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.message.ConsumerGroupHeartbeatRequestData;
import org.apache.kafka.common.message.ConsumerGroupHeartbeatRequestData.TopicPartitions;
import org.apache.kafka.common.message.ConsumerGroupHeartbeatResponseData;
import org.apache.kafka.common.message.OffsetCommitRequestData;
import org.apache.kafka.common.message.OffsetCommitRequestData.OffsetCommitRequestPartition;
import org.apache.kafka.common.message.OffsetCommitRequestData.OffsetCommitRequestTopic;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.ConsumerGroupHeartbeatResponse;

/**
 * A consumer that reads one topic, and is unreliable in the ways that the protocol allows: it loses responses, is slow to give up
 * partitions, pauses, and restarts, perhaps with another protocol. It fails the run when it finds a second owner.
 */
final class SimulatedMember {
    enum Protocol { CONSUMER, EAGER, COOPERATIVE }

    static final String GROUP = "monitors";
    static final int SESSION_MS = 45_000;
    static final int REBALANCE_TIMEOUT_MS = 300_000;
    private static final short HEARTBEAT_VERSION = 1;
    private static final short COMMIT_VERSION = 9;
    private static final int LONGEST_PAUSE_MS = 70_000;
    /** A replaced coordinator can still answer for as long as one fault lasts, and a request takes time. */
    private static final int MAY_BE_REMOVED_MS = SESSION_MS - 12_000 - 5_000;
    private static final List<Errors> MOVED =
            List.of(Errors.NOT_COORDINATOR, Errors.COORDINATOR_NOT_AVAILABLE, Errors.COORDINATOR_LOAD_IN_PROGRESS);

    final SortedSet<Integer> reading = new TreeSet<>();
    final String topic;
    final SimClient client;
    Set<Integer> assigned = Set.of();
    int epoch;
    boolean isUnreliable = true;

    private final String name;
    private final boolean isStatic;
    private final Supplier<Protocol> protocols;
    private final List<SimulatedMember> group;
    private final Run run;
    private final SimulatedCluster cluster;
    private final Set<Integer> takenOver = new TreeSet<>();        // it still reads them, but it was silent for too long
    private ClassicRequests classic;                               // null in a process with group.protocol=consumer
    private CoordinatorChanges coordinators;
    private boolean mustRestart;
    private Set<Integer> reported;                                 // null: the next heartbeat has all fields
    private Uuid topicId;
    private int process;
    private long answeredMs;

    /** Call this in an event of the clients' machine. Each of its processes asks {@code protocols} which one to use. */
    SimulatedMember(String name, boolean isStatic, String topic, Supplier<Protocol> protocols, List<SimulatedMember> group,
            Run run, SimulatedCluster cluster) {
        this.protocols = protocols;
        this.name = name;
        this.isStatic = isStatic;
        this.topic = topic;
        this.group = group;
        this.run = run;
        this.cluster = cluster;
        this.client = cluster.newClient();
        client.later(this::begin);
    }

    private void begin() {
        var protocol = protocols.get();
        say("starts as " + protocol);
        coordinators = new CoordinatorChanges(cluster);
        classic = protocol == Protocol.CONSUMER ? null : new ClassicRequests(this, protocol == Protocol.COOPERATIVE);
        heartbeat();
    }

    void restartSoon() {
        mustRestart = true;
    }

    String instanceId() {
        return isStatic ? name : null;
    }

    void heard() {
        answeredMs = cluster.simulation.nowMs();
    }

    boolean mayBeRemoved() {
        return cluster.simulation.nowMs() - answeredMs > MAY_BE_REMOVED_MS;
    }

    boolean oneIn(int times) {
        return isUnreliable && run.random().nextInt(times) == 0;
    }

    private void after(int longestMs, Runnable next) {
        cluster.clients.loop().schedule(100 + run.random().nextInt(longestMs), next);
    }

    void work() {
        if (!oneIn(2)) {
            reading.retainAll(assigned);
        }
        if (oneIn(150)) {
            say("pauses");
            after(LONGEST_PAUSE_MS, this::commit);
        } else if (mustRestart || epoch > 0 && oneIn(30)) {
            restart();
        } else {
            after(600, oneIn(4) ? this::commit : this::heartbeat);
        }
    }

    // ---- requests ----

    private ConsumerGroupHeartbeatRequestData request(int withEpoch) {
        return new ConsumerGroupHeartbeatRequestData().setGroupId(GROUP).setMemberId(name + "-" + process)
                .setInstanceId(instanceId()).setMemberEpoch(withEpoch);
    }

    private void heartbeat() {
        if (classic != null) {
            classic.next();
            return;
        }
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
                    .ifPresentOrElse(this::answered, this::responseLost);
            work();
        });
        coordinators.sentTo(client.lastBroker());
    }

    private void responseLost() {
        reported = null;
        coordinators.responseLost();
    }

    private void answered(ConsumerGroupHeartbeatResponseData response) {
        var error = Errors.forCode(response.errorCode());
        if (error == Errors.NONE) {
            heard();
            epoch = response.memberEpoch();
            Optional.ofNullable(response.assignment()).ifPresent(this::receive);
            coordinators.accepted(response.assignment() != null);
            if (coordinators.mayLackAssignment()) {
                say("asks for its assignment again, which a real consumer would not do");
                reported = null;
            }
            return;
        }
        reported = null;
        switch (error) {
            case NOT_COORDINATOR, COORDINATOR_NOT_AVAILABLE -> {
                coordinators.responseLost();                       // its change may be committed all the same
                client.disconnect("wrong broker");
            }
            case COORDINATOR_LOAD_IN_PROGRESS -> client.disconnect("wrong broker");
            case UNKNOWN_MEMBER_ID, FENCED_MEMBER_EPOCH, UNRELEASED_INSTANCE_ID -> dropEverything("gets " + error);
            case GROUP_ID_NOT_FOUND -> {                           // it was removed, and the others are a classic group now
                assertThat(epoch > 0 && mayBeRemoved()).as("%s gets %s: %s", name, error, response.errorMessage()).isTrue();
                dropEverything("gets " + error);
            }
            case FENCED_INSTANCE_ID -> {
                assertThat(isStatic && coordinators.isUnknownToCoordinator()).as("%s gets %s", name, error).isTrue();
                dropEverything("ends, because a replaced coordinator has fenced it");
                process++;
                coordinators = new CoordinatorChanges(cluster);
            }
            default -> throw new AssertionError(name + " gets " + error);
        }
    }

    private void receive(ConsumerGroupHeartbeatResponseData.Assignment assignment) {
        assignment.topicPartitions().forEach(each -> topicId = each.topicId());
        receive(new TreeSet<>(assignment.topicPartitions().stream().flatMap(each -> each.partitions().stream()).toList()));
    }

    void receive(Set<Integer> partitions) {
        assigned = partitions;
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
        var request = new OffsetCommitRequestData().setGroupId(GROUP).setGenerationIdOrMemberEpoch(epoch)
                .setMemberId(classic == null ? name + "-" + process : classic.memberId())
                .setTopics(List.of(new OffsetCommitRequestTopic().setName(topic).setPartitions(partitions)));
        client.ask(ApiKeys.OFFSET_COMMIT, COMMIT_VERSION, request, response -> {
            var isAccepted = response.filter(each -> each.errorCounts().containsKey(Errors.NONE)).isPresent();
            assertThat(isTooLate && isAccepted).as("%s commits %s, of which it has lost %s", name, reading, takenOver).isFalse();
            heartbeat();
        });
    }

    private void restart() {
        dropEverything("restarts");
        mustRestart = false;
        Runnable stopped = () -> {
            process++;
            after(3_000, this::begin);
        };
        if (classic != null) {
            classic.leave(stopped);
        } else {
            sendLeave(ApiKeys.CONSUMER_GROUP_HEARTBEAT, HEARTBEAT_VERSION, request(isStatic ? -2 : -1), stopped);
        }
    }

    /** A reliable member tries again until the coordinator answers. Otherwise its partitions would wait for its session. */
    void sendLeave(ApiKeys api, short version, ApiMessage request, Runnable then) {
        client.ask(api, version, request, response -> {
            var hasArrived = response.filter(each -> Collections.disjoint(each.errorCounts().keySet(), MOVED)).isPresent();
            if (!hasArrived && !isUnreliable) {
                client.disconnect("wrong broker");
                after(100, () -> sendLeave(api, version, request, then));
            } else {
                then.run();
            }
        });
    }

    void dropEverything(String why) {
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
