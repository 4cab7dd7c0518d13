package brokerfromscratch.checks.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import brokerfromscratch.checks.ShareRequests;
import brokerfromscratch.checks.cluster.QueuePromises.Leader;
import brokerfromscratch.checks.cluster.QueuePromises.Place;
import brokerfromscratch.testkit.SimClient;
import java.util.Comparator;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import minibroker.metadata.MetadataRecord.PartitionRecord;
import minibroker.simulator.SeededRuns.Run;
import org.apache.kafka.clients.consumer.AcknowledgeType;
import org.apache.kafka.common.message.ShareFetchRequestData;
import org.apache.kafka.common.message.ShareFetchResponseData.PartitionData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.ShareFetchResponse;

/**
 * A member of a share group that is unreliable in the ways that the protocol allows: it loses responses, works for longer than
 * its locks last, and dies. It stays with a broker until that fails, so it also talks to leaders that were replaced.
 */
final class SimulatedWorker {
    private static final short VERSION = 2;
    private static final int POISON = 17;                           // each record whose offset is a multiple always fails

    boolean isUnreliable = true;

    private final String name;
    private final Run run;
    private final SimulatedCluster cluster;
    private final QueuePromises promises;
    private final ShareRequests requests;
    private final Map<Place, Integer> held = new TreeMap<>();       // delivery counts
    private ClusterNode broker;
    private SimClient client;
    private int process;
    private int epoch;

    /** Call this in an event of the clients' machine. */
    SimulatedWorker(String name, ShareRequests requests, QueuePromises promises, Run run, SimulatedCluster cluster) {
        this.name = name;
        this.requests = requests;
        this.promises = promises;
        this.run = run;
        this.cluster = cluster;
        connect();
    }

    private boolean oneIn(int times) {
        return isUnreliable && run.random().nextInt(times) == 0;
    }

    private void after(int longestMs, Runnable next) {
        cluster.clients.loop().schedule(1 + run.random().nextInt(longestMs), next);
    }

    private String memberId() {
        return name + "-" + process;
    }

    private void connect() {
        var leader = cluster.nodes.stream().filter(ClusterNode::isReady)
                .flatMap(node -> node.broker().image().topic(requests.topicId()).stream())
                .flatMap(topic -> topic.partition(requests.partition()).stream())
                .max(Comparator.comparingInt(PartitionRecord::partitionEpoch)).map(PartitionRecord::leader);
        if (leader.isEmpty()) {                                     // the topic is deleted, or all brokers are down
            after(5_000, this::connect);
            return;
        }
        broker = cluster.nodes.get(Math.max(1, leader.get()) - 1);
        client = new SimClient(cluster.clients.env(), cluster.clients.loop(), broker.address());
        epoch = 0;
        fetch();
    }

    /** Gives up all records, and closes the connection. */
    private void restart(boolean isNewProcess) {
        held.keySet().forEach(place -> promises.givesUp(place, memberId()));
        held.clear();
        client.disconnect("it begins again");
        process += isNewProcess ? 1 : 0;
        after(500, this::connect);
    }

    // ---- requests ----

    private void fetch() {
        var isRenewing = oneIn(10);
        var types = new TreeMap<Place, AcknowledgeType>();
        held.keySet().stream().filter(place -> !oneIn(20))
                .forEach(place -> types.put(place, outcome(place.offset(), isRenewing)));
        types.forEach((place, type) -> promises.sent(place, type, memberId()));
        var sentMs = cluster.simulation.nowMs();
        var lostFetches = promises.lostFetches();
        var leader = leader();
        client.ask(ApiKeys.SHARE_FETCH, VERSION, request(types, isRenewing), response -> {
            var data = response.map(each -> ((ShareFetchResponse) each).data());
            if (data.isEmpty() && leader.isPresent()) {
                promises.fetchIsLost();
            }
            var answer = data.stream().flatMap(each -> each.responses().stream()).flatMap(topic -> topic.partitions().stream())
                    .findAny().orElse(new PartitionData());
            var isAnswered = data.filter(each -> each.errorCode() == Errors.NONE.code()).isPresent();
            if (isAnswered && answer.acknowledgeErrorCode() == Errors.NONE.code()) {
                types.forEach((place, type) -> promises.confirmed(place, held.get(place), type, memberId(), sentMs));
            }
            held.keySet().removeIf(place -> types.getOrDefault(place, AcknowledgeType.RENEW) != AcknowledgeType.RENEW);
            receive(answer, (place, count) -> promises.delivered(place, count, memberId(),
                    leader.filter(same -> leader().equals(leader)), sentMs, lostFetches));
            next(isAnswered && answer.errorCode() == Errors.NONE.code());
        });
    }

    private AcknowledgeType outcome(long offset, boolean mayRenew) {
        if (mayRenew && oneIn(2)) {
            return AcknowledgeType.RENEW;
        }
        if (offset % POISON == 0 || oneIn(8)) {
            return AcknowledgeType.RELEASE;
        }
        return oneIn(8) ? AcknowledgeType.REJECT : AcknowledgeType.ACCEPT;
    }

    private ShareFetchRequestData request(Map<Place, AcknowledgeType> types, boolean isRenewing) {
        var batches = types.keySet().stream()
                .map(place -> ShareRequests.batch(place.offset(), place.offset(), types.get(place))).toList();
        return requests.fetch(memberId(), epoch++, isRenewing ? 0 : 1 + run.random().nextInt(12), batches)
                .setIsRenewAck(isRenewing).setMaxWaitMs(isRenewing ? 0 : 500).setShareAcquireMode((byte) run.random().nextInt(2));
    }

    private void receive(PartitionData answer, BiConsumer<Place, Integer> report) {
        var inBatches = new TreeMap<Long, Place>();
        ShareFetchResponse.recordsOrFail(answer).records().forEach(record ->
                inBatches.put(record.offset(), new Place(record.offset(), SimulatedQueue.jobOf(record.value()))));
        for (var range : answer.acquiredRecords()) {
            for (var offset = range.firstOffset(); offset <= range.lastOffset(); offset++) {
                assertThat(inBatches).as("the offsets in the batches of a response").containsKey(offset);
                report.accept(inBatches.get(offset), (int) range.deliveryCount());
                held.put(inBatches.get(offset), (int) range.deliveryCount());
            }
        }
    }

    private void next(boolean hasSession) {
        if (!hasSession || oneIn(40)) {                             // the response is lost, or the worker dies
            restart(oneIn(2));
        } else {
            after(oneIn(40) ? 2 * QueuePromises.LOCK_MS : 200, this::fetch);
        }
    }

    /** Returns the worker's broker if that regards itself as the leader. */
    private Optional<Leader> leader() {
        return !broker.isReady() ? Optional.empty() : broker.broker().partitions().all().stream()
                .filter(hosted -> hosted.partition().topicId().equals(requests.topicId()))
                .filter(hosted -> hosted.partition().partition() == requests.partition() && hosted.leading())
                .map(hosted -> new Leader(broker.id, hosted.leaderEpoch())).findAny();
    }
}
