package brokerfromscratch.brokers;

import brokerfromscratch.testkit.RawConnection;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.locks.LockSupport;
import java.util.function.IntUnaryOperator;
import org.apache.kafka.common.message.CreateTopicsRequestData;
import org.apache.kafka.common.message.CreateTopicsRequestData.CreatableTopic;
import org.apache.kafka.common.message.CreateTopicsRequestData.CreatableTopicConfig;
import org.apache.kafka.common.message.MetadataRequestData;
import org.apache.kafka.common.message.MetadataResponseData;
import org.apache.kafka.common.message.MetadataResponseData.MetadataResponsePartition;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.AbstractResponse;
import org.apache.kafka.common.requests.CreateTopicsResponse;

/**
 * Creates topics and finds leaders. It asks the brokers directly, so that no rule and no observer sees that. Kafka's Admin would
 * follow the advertised addresses to the links, and would need longer to start than the broker.
 */
public final class Topics {
    private static final Duration TIMEOUT = Duration.ofSeconds(30);
    private static final Duration INTERVAL = Duration.ofMillis(10);
    private static final short METADATA_VERSION = 12;
    private static final short CREATE_VERSION = 7;

    private interface Question<T> {
        Optional<T> ask() throws IOException;
    }

    private final List<Integer> ids;
    private final IntUnaryOperator portOf;

    /** @param portOf returns 0 for a broker that cannot answer */
    public Topics(List<Integer> ids, IntUnaryOperator portOf) {
        this.ids = ids;
        this.portOf = portOf;
    }

    /** Waits until each broker knows that all are ready. Before that, it rejects topics with a replica on each of them. */
    public void awaitAllBrokers() {
        for (var id : ids) {
            await("broker " + id + " does not see all others",
                () -> Optional.of(metadata(id)).filter(view -> view.brokers().size() == ids.size()));
        }
    }

    public void create(String name, int partitions, Map<String, String> settings) {
        var topic = new CreatableTopic().setName(name).setNumPartitions(partitions).setReplicationFactor((short) -1);
        settings.forEach((key, value) -> topic.configs().add(new CreatableTopicConfig().setName(key).setValue(value)));
        var request = new CreateTopicsRequestData().setTimeoutMs((int) TIMEOUT.toMillis());
        request.topics().add(topic);
        try {
            var response = (CreateTopicsResponse) ask(working().get(0), ApiKeys.CREATE_TOPICS, CREATE_VERSION, request);
            var result = response.data().topics().find(name);
            if (result.errorCode() != Errors.NONE.code()) {
                throw new IllegalArgumentException("the topic \"%s\" cannot be created: %s (%s)"
                    .formatted(name, result.errorMessage(), Errors.forCode(result.errorCode()).name()));
            }
        } catch (IOException e) {
            throw new IllegalStateException("the topic \"" + name + "\" cannot be created, because the broker does not answer. "
                + "Is it cut off, or does it ask for TLS or a login?", e);
        }
        for (var id : working()) {
            await("broker " + id + " does not know the topic " + name, () -> Optional.of(partitions(id, name))
                .filter(all -> !all.isEmpty() && all.stream().allMatch(partition -> partition.leaderId() >= 0)));
        }
    }

    /** A broker that is cut off has an old view, so the answer with the highest leader epoch counts. */
    public int leader(String topic, int index) {
        return await(topic + "-" + index + " has no leader that runs", () -> {
            MetadataResponsePartition newest = null;
            for (var id : working()) {
                for (var each : partitions(id, topic)) {
                    var isNewer = newest == null || each.leaderEpoch() > newest.leaderEpoch();
                    newest = each.partitionIndex() == index && isNewer ? each : newest;
                }
            }
            if (newest == null) {
                throw new IllegalArgumentException("there is no topic \"" + topic + "\" with a partition " + index);
            }
            return Optional.of(newest.leaderId()).filter(working()::contains);
        });
    }

    private List<Integer> working() {
        var working = ids.stream().filter(id -> portOf.applyAsInt(id) != 0).toList();
        if (working.isEmpty()) {
            throw new IllegalStateException("all brokers are down or paused");
        }
        return working;
    }

    private List<MetadataResponsePartition> partitions(int brokerId, String topic) throws IOException {
        return metadata(brokerId, topic).topics().stream().flatMap(each -> each.partitions().stream()).toList();
    }

    private MetadataResponseData metadata(int brokerId, String... topics) throws IOException {
        var request = new MetadataRequestData().setAllowAutoTopicCreation(false);
        List.of(topics).forEach(name -> request.topics().add(new MetadataRequestData.MetadataRequestTopic().setName(name)));
        return (MetadataResponseData) ask(brokerId, ApiKeys.METADATA, METADATA_VERSION, request).data();
    }

    private AbstractResponse ask(int brokerId, ApiKeys kind, short version, ApiMessage request) throws IOException {
        var port = portOf.applyAsInt(brokerId);
        if (port == 0) {
            throw new IOException("broker " + brokerId + " is not ready");
        }
        try (var connection = RawConnection.to(port, TIMEOUT)) {
            return connection.ask(kind, version, request);
        }
    }

    private static <T> T await(String failure, Question<T> question) {
        var deadline = System.nanoTime() + TIMEOUT.toNanos();
        IOException last = null;
        while (deadline - System.nanoTime() > 0 && !Thread.currentThread().isInterrupted()) {
            try {
                var answer = question.ask();
                if (answer.isPresent()) {
                    return answer.get();
                }
            } catch (IOException e) {
                last = e;
            }
            LockSupport.parkNanos(INTERVAL.toNanos());
        }
        throw new IllegalStateException(failure + " within " + TIMEOUT.toSeconds() + " s", last);
    }
}
