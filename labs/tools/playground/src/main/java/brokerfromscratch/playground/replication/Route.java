package brokerfromscratch.playground.replication;

import static brokerfromscratch.playground.replication.NodeIds.NONE;

import brokerfromscratch.testkit.SimClient;
import java.util.List;
import minibroker.simulator.SimNode;
import org.apache.kafka.common.message.MetadataRequestData;
import org.apache.kafka.common.message.MetadataRequestData.MetadataRequestTopic;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.requests.MetadataResponse;

/**
 * A client's way to the leader. Like Kafka's clients, it stays with a broker until a request fails. Then it asks for metadata,
 * and ignores responses with an older leader epoch. Simplified: it asks all brokers, and not one after the other.
 */
final class Route {
    static final int REQUEST_TIMEOUT_MS = 7_000;
    static final int METADATA_TIMEOUT_MS = 1_000;
    private static final int RETRY_BACKOFF_MS = 250;
    private static final short METADATA_VERSION = 9;

    private final SimNode node;
    private final List<SimClient> forRequests;
    private final List<SimClient> forMetadata;             // a broker answers the requests of one connection in order
    private int leader = 1;
    private int leaderEpoch;

    Route(SimNode node, List<Machine> brokers) {
        this.node = node;
        this.forRequests = clients(node, brokers, REQUEST_TIMEOUT_MS);
        this.forMetadata = clients(node, brokers, METADATA_TIMEOUT_MS);
    }

    /** Returns a client on {@code node} for each broker. */
    static List<SimClient> clients(SimNode node, List<Machine> brokers, int timeoutMs) {
        return brokers.stream().map(broker -> broker.node.address(Machine.CLIENT_PORT))
            .map(address -> new SimClient(node.env(), node.loop(), address).waitingAtMost(timeoutMs)).toList();
    }

    /** Returns the broker that leads as far as this client knows, or {@link NodeIds#NONE}. */
    int leader() {
        return leader;
    }

    SimClient toLeader() {
        return forRequests.get(leader - 1);
    }

    /** Asks who leads, and runs {@code retry} a moment later if there is a leader by then; otherwise it asks again. */
    void findLeader(Runnable retry) {
        var request = new MetadataRequestData().setAllowAutoTopicCreation(false)
            .setTopics(List.of(new MetadataRequestTopic().setName(Readings.PARTITION.topic())));
        forMetadata.forEach(client -> client.ask(ApiKeys.METADATA, METADATA_VERSION, request,
            response -> response.map(MetadataResponse.class::cast).ifPresent(this::learn)));
        node.loop().schedule(RETRY_BACKOFF_MS, () -> {
            if (leader == NONE) {
                findLeader(retry);
            } else {
                retry.run();
            }
        });
    }

    private void learn(MetadataResponse response) {
        for (var partition : response.data().topics().iterator().next().partitions()) {
            if (partition.leaderEpoch() >= leaderEpoch) {
                leaderEpoch = partition.leaderEpoch();
                leader = partition.leaderId();
            }
        }
    }
}
