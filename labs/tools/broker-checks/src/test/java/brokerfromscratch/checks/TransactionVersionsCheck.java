package brokerfromscratch.checks;

import static org.awaitility.Awaitility.await;

import brokerfromscratch.testkit.Clients;
import brokerfromscratch.testkit.Cluster;
import brokerfromscratch.testkit.ClusterTest;
import brokerfromscratch.testkit.MiniBrokerOnly;
import brokerfromscratch.testkit.Patience;
import brokerfromscratch.testkit.PublicProtocol;
import brokerfromscratch.testkit.RawConnection;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.message.DescribeProducersRequestData;
import org.apache.kafka.common.message.DescribeProducersRequestData.TopicRequest;
import org.apache.kafka.common.message.DescribeTransactionsRequestData;
import org.apache.kafka.common.message.ListTransactionsRequestData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.AbstractResponse;
import org.apache.kafka.common.requests.FindCoordinatorRequest.CoordinatorType;
import org.apache.kafka.common.requests.ListTransactionsResponse;
import org.assertj.core.api.SoftAssertions;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInfo;

/** Sends what stock Java clients do not: old versions, and requests that come late or twice. */
@PublicProtocol
@ClusterTest(settings = {"transaction.state.log.num.partitions=1", "offsets.topic.num.partitions=1",
    "transaction.abort.timed.out.transaction.cleanup.interval.ms=50"})
@Tag("long")
@DisplayName("Requests about transactions")
class TransactionVersionsCheck {
    static final List<ApiKeys> APIS = List.of(ApiKeys.ADD_PARTITIONS_TO_TXN, ApiKeys.ADD_OFFSETS_TO_TXN, ApiKeys.END_TXN,
            ApiKeys.TXN_OFFSET_COMMIT, ApiKeys.WRITE_TXN_MARKERS, ApiKeys.DESCRIBE_TRANSACTIONS, ApiKeys.LIST_TRANSACTIONS,
            ApiKeys.DESCRIBE_PRODUCERS);

    private static final int TIMEOUT_MS = 60_000;
    private static final Set<Errors> NOT_YET = Set.of(Errors.COORDINATOR_NOT_AVAILABLE, Errors.COORDINATOR_LOAD_IN_PROGRESS,
            Errors.NOT_COORDINATOR, Errors.CONCURRENT_TRANSACTIONS, Errors.NOT_ENOUGH_REPLICAS);

    private final SoftAssertions all = new SoftAssertions();
    private RawConnection connection;
    private TransactionRequests fresh;
    private TopicPartition partition;
    private Uuid topicId;

    @BeforeEach
    void givenCoordinators(Cluster cluster, Clients clients, TestInfo test) throws Exception {
        fresh = TransactionRequests.of(test.getTestMethod().orElseThrow().getName());
        partition = new TopicPartition(fresh.name(), 0);
        topicId = clients.createTopic(fresh.name(), 1);
        connection = RawConnection.to(cluster);
        expect(Errors.NONE, 3, fresh.find(CoordinatorType.TRANSACTION));
        expect(Errors.NONE, 3, fresh.find(CoordinatorType.GROUP));
    }

    @AfterEach
    void reportAll() throws Exception {
        connection.close();
        all.assertAll();
    }

    @Test
    @DisplayName("are answered in every version")
    void everyVersion() {
        var describe = new DescribeProducersRequestData();
        describe.topics().add(new TopicRequest().setName(partition.topic()).setPartitionIndexes(List.of(0)));
        for (int version = 0; version <= ApiKeys.TXN_OFFSET_COMMIT.latestVersion(); version++) {
            var producer = fresh.after(expect(Errors.NONE, version, fresh.init(TIMEOUT_MS)));
            expect(Errors.NONE, version, producer.add(partition, version));
            expect(Errors.NONE, version + 6, producer.produce(partition, 0, "a"));
            expect(Errors.NONE, version, producer.addOffsets());
            expect(Errors.NONE, version, producer.commitOffset(partition, topicId, version));
            expect(Errors.UNSTABLE_OFFSET_COMMIT, 7, producer.fetchOffset(partition));
            expect(Errors.NONE, version, new ListTransactionsRequestData());
            expect(Errors.NONE, version, new DescribeTransactionsRequestData().setTransactionalIds(List.of(fresh.name())));
            expect(Errors.NONE, version, describe);
            expect(Errors.NONE, version, producer.end(true));
        }
    }

    @Test
    @DisplayName("of a replaced producer are rejected with the error that their version knows")
    void fenced() {
        var old = begun(TIMEOUT_MS);
        start(TIMEOUT_MS);
        for (int version = 0; version <= ApiKeys.TXN_OFFSET_COMMIT.latestVersion(); version++) {
            var error = version < 2 ? Errors.INVALID_PRODUCER_EPOCH : Errors.PRODUCER_FENCED;
            expect(error, version, old.add(partition, version));
            expect(error, version, old.addOffsets());
            expect(error, version, old.end(true));
            expect(error, version, old.end(false));
            expect(Errors.INVALID_PRODUCER_EPOCH, version + 6, old.produce(partition, 1, "b"));
            expect(Errors.INVALID_PRODUCER_EPOCH, version, old.commitOffset(partition, topicId, 1));
        }
        expect(Errors.INVALID_PRODUCER_EPOCH, 3, old.init(TIMEOUT_MS));
        expect(Errors.PRODUCER_FENCED, 4, old.init(TIMEOUT_MS));
    }

    @Test
    @DisplayName("get the same answer when they are repeated, and cannot change a result")
    void repeated() {
        for (int version = 4; version <= 5; version++) {
            var producer = begun(TIMEOUT_MS);
            var next = producer.after(expect(Errors.NONE, version, producer.end(true)));
            all.assertThat(next.epoch() - producer.epoch()).isEqualTo(version == 5 ? 1 : 0);
            all.assertThat(producer.after(expect(Errors.NONE, version, producer.end(true)))).isEqualTo(next);
            expect(Errors.INVALID_TXN_STATE, version, producer.end(false));
            var renewed = next.after(expect(Errors.NONE, version, next.init(TIMEOUT_MS)));
            all.assertThat(next.after(expect(Errors.NONE, version, next.init(TIMEOUT_MS)))).isEqualTo(renewed);
        }
    }

    @Test
    @DisplayName("cannot write or commit outside of a transaction")
    void withoutTransaction() {
        var producer = start(TIMEOUT_MS);
        expect(Errors.INVALID_TXN_STATE, 10, producer.produce(partition, 0, "a"));
        expect(Errors.TRANSACTION_ABORTABLE, 11, producer.produce(partition, 0, "a"));
        expect(Errors.INVALID_TXN_STATE, 3, producer.commitOffset(partition, topicId, 1));
        expect(Errors.TRANSACTION_ABORTABLE, 4, producer.commitOffset(partition, topicId, 1));
        expect(Errors.INVALID_TXN_STATE, 4, producer.end(false));
        expect(Errors.INVALID_TXN_STATE, 5, producer.end(true));
        expect(Errors.NONE, 5, producer.end(false));
    }

    @Test
    @DisplayName("with wrong ids, partitions, sequence numbers, timeouts or patterns are rejected")
    void invalid() {
        var producer = start(TIMEOUT_MS);
        var stranger = new TransactionRequests(producer.name(), producer.id() + 1, producer.epoch());
        expect(Errors.INVALID_PRODUCER_ID_MAPPING, 5, stranger.end(true));
        expect(Errors.INVALID_PRODUCER_ID_MAPPING, 12, stranger.produce(partition, 0, "a"));
        expect(Errors.OUT_OF_ORDER_SEQUENCE_NUMBER, 12, producer.produce(partition, 1, "a"));
        expect(Errors.UNKNOWN_TOPIC_OR_PARTITION, 3, producer.add(new TopicPartition(partition.topic(), 1), 3));
        expect(Errors.INVALID_TRANSACTION_TIMEOUT, 5, fresh.init(0));
        expect(Errors.INVALID_TRANSACTION_TIMEOUT, 5, fresh.init(900_001));
        expect(Errors.INVALID_REGULAR_EXPRESSION, 2, new ListTransactionsRequestData().setTransactionalIdPattern("("));
        expect(Errors.TRANSACTIONAL_ID_NOT_FOUND, 0, new DescribeTransactionsRequestData().setTransactionalIds(List.of("none")));
    }

    @Test
    @DisplayName("cannot continue a transaction that has timed out, but its producer can begin again")
    void timedOut() {
        var producer = afterTimeout();

        expect(Errors.INVALID_PRODUCER_EPOCH, 12, producer.produce(partition, 0, "a"));
        expect(Errors.PRODUCER_FENCED, 4, producer.end(true));
        expect(Errors.PRODUCER_FENCED, 4, producer.end(false));
        expect(Errors.NONE, 5, producer.end(false));
        expect(Errors.NONE, 5, producer.init(TIMEOUT_MS));
    }

    @Test
    @MiniBrokerOnly("Kafka 4.4.0 answers INVALID_TXN_STATE, which KAFKA-20785 has corrected")
    @DisplayName("fence a producer that commits after its timeout, with transaction version 2 as well")
    void lateCommit() {
        var producer = afterTimeout();

        expect(Errors.PRODUCER_FENCED, 5, producer.end(true));
        var next = producer.after(expect(Errors.NONE, 5, producer.end(false)));
        expect(Errors.INVALID_TXN_STATE, 5, next.end(true));
    }

    @Test
    @DisplayName("cannot end a transaction with a marker of an earlier transaction or coordinator")
    void lateMarkers() {
        var before = begun(TIMEOUT_MS);
        var producer = before.after(expect(Errors.NONE, 5, before.end(false)));
        expect(Errors.NONE, 12, producer.produce(partition, 0, "b"));

        expect(Errors.INVALID_PRODUCER_EPOCH, 1, before.abortMarker(partition, 7, 0));
        expect(Errors.INVALID_PRODUCER_EPOCH, 2, producer.abortMarker(partition, 7, 2));
        expect(Errors.NONE, 2, producer.abortMarker(partition, 7, 0));
        expect(Errors.TRANSACTION_COORDINATOR_FENCED, 1, producer.abortMarker(partition, 6, 0));
    }

    private TransactionRequests afterTimeout() {
        var producer = start(1);
        expect(Errors.NONE, 3, producer.add(partition, 3));
        var aborted = new ListTransactionsRequestData().setStateFilters(List.of("CompleteAbort"))
                .setProducerIdFilters(List.of(producer.id()));
        Patience.await("the transaction is aborted")
                .until(() -> !((ListTransactionsResponse) expect(Errors.NONE, 0, aborted)).data().transactionStates().isEmpty());
        return producer;
    }

    private TransactionRequests start(int timeoutMs) {
        return fresh.after(expect(Errors.NONE, 5, fresh.init(timeoutMs)));
    }

    private TransactionRequests begun(int timeoutMs) {
        var producer = start(timeoutMs);
        expect(Errors.NONE, 12, producer.produce(partition, 0, "a"));
        return producer;
    }

    /** Sends the request until the answer is final. If it does not have this version yet, its newest one is used. */
    private AbstractResponse expect(Errors error, int version, ApiMessage request) {
        var api = ApiKeys.forId(request.apiKey());
        var response = await("an answer that is final").atMost(Duration.ofMinutes(1))
                .pollInSameThread().pollDelay(Duration.ZERO).pollInterval(Duration.ofMillis(10)).until(
                () -> connection.ask(api, (short) Math.min(version, api.latestVersion(false)), request),
                answer -> !NOT_YET.contains(TransactionRequests.errorOf(answer)));
        all.assertThat(TransactionRequests.errorOf(response)).as("version %d of %s", version, request).isEqualTo(error);
        return response;
    }
}
