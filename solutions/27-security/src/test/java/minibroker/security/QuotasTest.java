package minibroker.security;

import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import minibroker.metadata.MetadataImage;
import minibroker.metadata.MetadataRecord;
import minibroker.simulator.Simulation;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.message.FetchRequestData;
import org.apache.kafka.common.message.ProduceRequestData;
import org.apache.kafka.common.message.ProduceRequestData.PartitionProduceData;
import org.apache.kafka.common.message.ProduceRequestData.TopicProduceData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.quota.ClientQuotaAlteration;
import org.apache.kafka.common.quota.ClientQuotaEntity;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.SimpleRecord;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;

@DisplayName("A quota")
class QuotasTest {
    private static final Quotas.Quota KILOBYTE = new Quotas.Quota("alice", 1_000);
    private static final byte[] FETCH = TestListener.frame(ApiKeys.FETCH, 12, new FetchRequestData());

    private final QuotaAccounts accounts = new QuotaAccounts(10_000);

    @Test
    @DisplayName("lets a new client use ten seconds at once, and then makes it wait for what it has used beyond")
    void burst() {
        assertThat(accounts.charge(KILOBYTE, 10_000, 0)).isZero();
        assertThat(accounts.charge(KILOBYTE, 3_000, 0)).isEqualTo(3_000);
        assertThat(accounts.charge(KILOBYTE, 500, 3_000)).isEqualTo(500);
        assertThat(accounts.charge(KILOBYTE, 11_000, 1_000_000)).as("a long pause saves no more").isEqualTo(1_000);
    }

    @Test
    @DisplayName("cannot be escaped with ever new client ids, and these cannot fill the memory")
    void manyClients() {
        accounts.charge(KILOBYTE, 20_000, 0);
        var waitMs = 0;
        for (int i = 0; i < 2 * QuotaAccounts.MOST_ACCOUNTS; i++) {
            waitMs = accounts.charge(new Quotas.Quota("client-" + i, 1_000), 10, 0);
        }

        assertThat(waitMs).isPositive();
        assertThat(accounts.size()).isEqualTo(QuotaAccounts.MOST_ACCOUNTS + 1);
        assertThat(accounts.charge(KILOBYTE, 0, 2_000)).isEqualTo(8_000);
        assertThat(accounts.size()).as("the full ones are forgotten").isEqualTo(2);
    }

    @Test
    @DisplayName("of a user counts before one of a client id, and is shared by all clients of that user")
    void mostSpecific() {
        var quotas = Quotas.in(MetadataImage.of(List.of(
                rate(Quotas.Scope.NAMED, Quotas.Scope.SHARED, 1), rate(Quotas.Scope.DEFAULT, Quotas.Scope.NAMED, 2),
                rate(Quotas.Scope.SHARED, Quotas.Scope.DEFAULT, 3))));

        assertThat(find(quotas, "alice", "pump")).isEqualTo(find(quotas, "alice", "other"))
                .returns(1L, Quotas.Quota::bytesPerSecond);
        assertThat(find(quotas, "bob", "pump")).isNotEqualTo(find(quotas, "eve", "pump"))
                .returns(2L, Quotas.Quota::bytesPerSecond);
        assertThat(find(quotas, "bob", "other")).isEqualTo(find(quotas, "eve", "other"))
                .returns(3L, Quotas.Quota::bytesPerSecond);
        assertThat(quotas.find(Quotas.CONSUMER_RATE, "alice", "pump")).isEmpty();
    }

    @ParameterizedTest(name = "acks={0}")
    @ValueSource(shorts = {0, 1})
    @DisplayName("holds also for a producer that does not wait as it is told")
    void impatientProducer(short acks) {
        var listener = new TestListener(new Simulation(1), Map.of());
        listener.image = MetadataImage.of(List.of(rate(Quotas.Scope.NAMED, Quotas.Scope.SHARED, 1_000)));
        var records = MemoryRecords.withRecords(Compression.NONE, new SimpleRecord(new byte[930]));
        var data = new ProduceRequestData().setAcks(acks);
        data.topicData().add(new TopicProduceData().setPartitionData(List.of(new PartitionProduceData().setRecords(records))));
        var client = listener.connect().send(TestListener.plainLogin("alice", "alice-password"));

        client.send(Collections.nCopies(100, TestListener.frame(ApiKeys.PRODUCE, 9, data)));
        listener.simulation.runFor(20_000);

        assertThat(records.sizeInBytes()).isEqualTo(1_000);
        assertThat(listener.served).as("ten at once, and one each second").hasSizeBetween(30, 33);
    }

    @Test
    @DisplayName("gives no records to new connections of a consumer that has a debt")
    void newConsumers() {
        var listener = limited(Quotas.CONSUMER_RATE);

        var jobs = Stream.generate(() -> loggedIn(listener).send(List.of(FETCH))).limit(20).toList();

        assertThat(jobs).allMatch(job -> job.responses.size() == 3);
        assertThat(jobs).filteredOn(job -> pagesOf(job) > 0).as("the burst, and one more").hasSize(3);
    }

    @Test
    @DisplayName("lets the consumers that share it take turns")
    void turns() {
        var listener = limited(Quotas.CONSUMER_RATE);
        var consumers = Stream.generate(() -> loggedIn(listener)).limit(3).toList();

        consumers.forEach(consumer -> consumer.send(Collections.nCopies(100, FETCH)));
        listener.simulation.runFor(120_000);

        assertThat(consumers.stream().mapToLong(QuotasTest::pagesOf).sum()).isEqualTo(33);
        assertThat(consumers).allMatch(consumer -> pagesOf(consumer) >= 10);
    }

    @Test
    @DisplayName("holds for a producer that opens a new connection for each request")
    void newProducers() {
        var listener = limited(Quotas.PRODUCER_RATE);
        var data = new ProduceRequestData().setAcks((short) 1).setTimeoutMs(30_000);
        data.topicData().add(new TopicProduceData().setPartitionData(List.of(new PartitionProduceData()
                .setRecords(MemoryRecords.withRecords(Compression.NONE, new SimpleRecord(new byte[3_930]))))));
        var waitedMs = 0;

        for (int i = 0; i < 10; i++) {
            var job = loggedIn(listener).send(List.of(TestListener.frame(ApiKeys.PRODUCE, 9, data)));
            for (; job.responses.size() < 3 && waitedMs < 60_000; waitedMs += 100) {
                listener.simulation.runFor(100);
            }
        }

        assertThat(waitedMs).as("for 40 kB, less the burst and the last request").isBetween(25_000, 27_000);
    }

    @ParameterizedTest(name = "{1} of {0}")
    @CsvSource({"user, producer_byte_rate", "user, request_percentage", "client-id, controller_mutation_rate",
        "ip, connection_creation_rate"})
    @DisplayName("can be removed, even if it was never set")
    void neverSet(String type, String key) {
        var removal = new ClientQuotaAlteration(new ClientQuotaEntity(Map.of(type, "127.0.0.1")),
                List.of(new ClientQuotaAlteration.Op(key, null)));

        assertThat(Quotas.in(MetadataImage.of(List.copyOf(QuotasHandler.records(removal)))).toRecords()).isEmpty();
    }

    private static TestListener limited(String key) {
        var listener = new TestListener(new Simulation(1), Map.of());
        var alice = new Quotas.Entity(Quotas.Scope.NAMED, "alice", Quotas.Scope.SHARED, "");
        listener.image = MetadataImage.of(List.of(new Quotas.QuotaRecord(alice, key, 1_000)));
        listener.stepMs = 20;
        return listener;
    }

    private static TestListener.Client loggedIn(TestListener listener) {
        return listener.connect().send(TestListener.plainLogin("alice", "alice-password"));
    }

    private static long pagesOf(TestListener.Client client) {
        return client.responses.stream().filter(response -> response.length > TestListener.FETCHED_BYTES).count();
    }

    private static MetadataRecord rate(Quotas.Scope user, Quotas.Scope client, long rate) {
        return new Quotas.QuotaRecord(new Quotas.Entity(user, "alice", client, "pump"), Quotas.PRODUCER_RATE, rate);
    }

    private static Quotas.Quota find(Quotas quotas, String user, String clientId) {
        return quotas.find(Quotas.PRODUCER_RATE, user, clientId).orElseThrow();
    }
}
