package brokerfromscratch.checks.cluster;

import static java.util.Comparator.comparingInt;
import static java.util.function.BinaryOperator.maxBy;
import static org.assertj.core.api.Assertions.assertThat;

import brokerfromscratch.checks.TransactionRequests;
import brokerfromscratch.testkit.SimClient;
import java.net.InetSocketAddress;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeSet;
import java.util.function.Consumer;
import minibroker.metadata.MetadataRecord.PartitionRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.errors.RetriableException;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.AbstractResponse;
import org.apache.kafka.common.requests.FindCoordinatorRequest.CoordinatorType;
import org.apache.kafka.common.requests.OffsetFetchResponse;

/**
 * A read-process-write program in virtual time. Each transaction writes the next number to all partitions, and stores it as the
 * offset of a group. Some are aborted or left to time out, and sometimes a successor starts while this instance still runs. If
 * transactions work, each partition has the numbers 0, 1, 2 and so on, each of them once.
 */
final class TransactionalCounter {
    private static final int TIMEOUT_MS = 8_000;
    private static final Set<Errors> FENCED =
            Set.of(Errors.PRODUCER_FENCED, Errors.INVALID_PRODUCER_EPOCH, Errors.INVALID_TXN_STATE);

    final String name;
    final Set<String> acknowledged = new TreeSet<>();          // values whose commit has succeeded
    final Set<String> mayBeCommitted = new TreeSet<>();        // values whose commit was requested

    private final SimulatedCluster cluster;
    private final List<TopicPartition> partitions;
    private final boolean isVersion2;
    private final SplittableRandom random;
    private final Map<TopicPartition, PartitionRecord> latest = new HashMap<>();   // also if only dead brokers know it
    private Instance newest;
    private int attempts;
    private boolean isStopped;

    TransactionalCounter(SimulatedCluster cluster, List<TopicPartition> partitions, int version, SplittableRandom random) {
        this.name = "counter-" + version;
        this.cluster = cluster;
        this.partitions = partitions;
        this.isVersion2 = version == 2;
        this.random = random;
    }

    /** Starts an instance. Call this in an event of the clients' machine. */
    void start() {
        newest = new Instance();
        newest.start();
    }

    /** Sends no more requests, so a transaction may remain open. */
    void stop() {
        isStopped = true;
    }

    /**
     * A leader that was replaced may not know that, and lacks the latest batches. Kafka's producer does not ask it, because it
     * remembers the leader epoch. Ours asks one broker after the other, so it ignores a gap that such a leader reports.
     */
    private boolean mustRepeat(Object target, SimClient client, Errors error) {
        var isOldLeader = target instanceof TopicPartition partition && !leads(client.lastBroker(), partition);
        return error.exception() instanceof RetriableException || isOldLeader && error == Errors.OUT_OF_ORDER_SEQUENCE_NUMBER;
    }

    private boolean leads(InetSocketAddress broker, TopicPartition partition) {
        cluster.newest(partition.topic(), partition.partition())
                .ifPresent(now -> latest.merge(partition, now, maxBy(comparingInt(PartitionRecord::leaderEpoch))));
        return latest.containsKey(partition) && cluster.nodes.stream()
                .anyMatch(node -> node.id == latest.get(partition).leader() && node.address().equals(broker));
    }

    private final class Instance {
        private final Map<Object, SimClient> clients = new LinkedHashMap<>();  // by what their broker must lead
        private TransactionRequests producer = TransactionRequests.of(name);
        private long number;
        private int sequence;

        void start() {
            ask(CoordinatorType.TRANSACTION, 3, producer.find(CoordinatorType.TRANSACTION), found ->
                    ask(CoordinatorType.TRANSACTION, 4, producer.init(TIMEOUT_MS), started ->
                            ask(CoordinatorType.GROUP, 7, producer.fetchOffset(partitions.get(0)), this::continueAt)));
        }

        private void continueAt(AbstractResponse offsets) {
            number = Math.max(0, ((OffsetFetchResponse) offsets).data().topics().get(0).partitions().get(0).committedOffset());
            begin();
        }

        private void begin() {
            write(0, name + " " + number + " attempt-" + attempts++);
        }

        private void write(int index, String value) {
            if (newest == this && random.nextInt(60) == 0) {
                TransactionalCounter.this.start();
            }
            if (index < partitions.size()) {
                var partition = partitions.get(index);
                add(producer.add(partition, 3), () -> ask(partition, isVersion2 ? 12 : 9,
                        producer.produce(partition, sequence, value), written -> write(index + 1, value)));
            } else {
                var pauseMs = random.nextInt(random.nextInt(40) == 0 ? 3 * TIMEOUT_MS : 400);
                add(producer.addOffsets(), () -> ask(CoordinatorType.GROUP, isVersion2 ? 5 : 3,
                        producer.commitOffset(partitions.get(0), Uuid.ZERO_UUID, number + 1),
                        written -> cluster.clients.loop().schedule(pauseMs, () -> end(value, random.nextInt(4) > 0))));
            }
        }

        private void add(ApiMessage request, Runnable then) {
            if (isVersion2) {
                then.run();
            } else {
                ask(CoordinatorType.TRANSACTION, 3, request, added -> then.run());
            }
        }

        private void end(String value, boolean commit) {
            if (commit) {
                mayBeCommitted.add(value);
            }
            ask(CoordinatorType.TRANSACTION, isVersion2 ? 5 : 3, producer.end(commit), ended -> {
                if (commit) {
                    acknowledged.add(value);
                    number++;
                }
                sequence = isVersion2 ? 0 : sequence + 1;
                begin();
            });
        }

        /** Repeats the request as clients do. A fenced instance ends, and is replaced if it has no successor yet. */
        private void ask(Object target, int version, ApiMessage request, Consumer<AbstractResponse> then) {
            if (isStopped) {
                return;
            }
            var client = clients.computeIfAbsent(target, key -> cluster.newClient());
            client.askUntil(ApiKeys.forId(request.apiKey()), (short) version, request, response -> response,
                    response -> !mustRepeat(target, client, TransactionRequests.errorOf(response)), response -> {
                        var error = TransactionRequests.errorOf(response);
                        if (error == Errors.NONE) {
                            producer = producer.after(response);
                            then.accept(response);
                        } else {
                            assertThat(error).as("answer to %s", request).isIn(FENCED);
                            fenced();
                        }
                    });
        }

        private void fenced() {
            clients.values().forEach(client -> client.disconnect("fenced"));
            if (newest == this) {
                TransactionalCounter.this.start();
            }
        }
    }
}
