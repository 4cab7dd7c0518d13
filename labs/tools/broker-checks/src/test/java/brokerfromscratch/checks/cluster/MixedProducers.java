package brokerfromscratch.checks.cluster;

import brokerfromscratch.checks.TransactionRequests;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import minibroker.simulator.SeededRuns;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.message.ProduceRequestData;
import org.apache.kafka.common.message.ProduceRequestData.PartitionProduceData;
import org.apache.kafka.common.message.ProduceRequestData.TopicProduceData;
import org.apache.kafka.common.message.ProduceResponseData;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.SimpleRecord;
import org.apache.kafka.common.requests.FindCoordinatorRequest.CoordinatorType;
import org.apache.kafka.common.utils.Utils;

/** Writes to a {@link SoleBroker} without transactions and with both versions of them, and remembers what was acknowledged. */
final class MixedProducers {
    private static final int TIMEOUT_MS = 900_000;
    private static final int KEYS = 8;

    /**
     * A record that was acknowledged, and committed if it is part of a transaction.
     *
     * @param number         counts all records in the order in which they were sent
     * @param version1Marker the offset of its marker if it has transaction version 1, and otherwise -1
     */
    record Written(long offset, String key, int number, long version1Marker) {
        String value() {
            return Integer.toString(number);
        }
    }

    final List<Written> committed = new ArrayList<>();

    private final SoleBroker broker;
    private final SeededRuns.Run run;
    private final List<Producer> producers = new ArrayList<>();
    private int records;

    MixedProducers(SoleBroker broker, SeededRuns.Run run) {
        this.broker = broker;
        this.run = run;
    }

    /** Replaces the producers with new instances, whose transactional ids begin with {@code name}. */
    void start(String name) {
        producers.clear();
        for (int i = 0; i < 4; i++) {
            producers.add(new Producer(name + "-" + i, i % 2 == 0));
        }
    }

    void work(int steps) {
        for (int step = 0; step < steps; step++) {
            var producer = producers.get(run.random().nextInt(1 + run.random().nextInt(producers.size())));    // some are slow
            switch (run.random().nextInt(8)) {
                case 0, 1 -> producer.end();
                case 2 -> committed.add(write(null, 9, record -> MemoryRecords.withRecords(Compression.NONE, record)));
                case 3 -> broker.simulation.runFor(run.random().nextInt(1_000));
                default -> producer.send();
            }
        }
    }

    void endAll() {
        producers.forEach(Producer::end);
    }

    void endThoseOfVersion1() {
        producers.stream().filter(producer -> !producer.isVersion2).forEach(Producer::end);
    }

    /** Half of the records have a key of their own, so compaction must keep them. */
    private Written write(String transactionalId, int version, Function<SimpleRecord, MemoryRecords> toBatch) {
        var number = records++;
        var value = Integer.toString(number);
        var key = run.random().nextBoolean() ? value : "key-" + run.random().nextInt(KEYS);
        var batch = toBatch.apply(new SimpleRecord(broker.server.env().clock().wallMs(), Utils.utf8(key), Utils.utf8(value)));
        var request = new ProduceRequestData().setTransactionalId(transactionalId).setAcks((short) -1).setTimeoutMs(3_000);
        request.topicData().add(new TopicProduceData().setName(SoleBroker.PARTITION.topic())
                .setPartitionData(List.of(new PartitionProduceData().setRecords(batch))));
        var response = (ProduceResponseData) broker.ask(version, request).data();
        var offset = response.responses().iterator().next().partitionResponses().get(0).baseOffset();
        run.say("offset %d: %s=%s from %s", offset, key, value, transactionalId);
        return new Written(offset, key, number, -1);
    }

    private final class Producer {
        private final boolean isVersion2;
        private final List<Written> pending = new ArrayList<>();
        private TransactionRequests requests;
        private int sequence;

        Producer(String name, boolean isVersion2) {
            this.isVersion2 = isVersion2;
            requests = TransactionRequests.of(name);
            broker.ask(3, requests.find(CoordinatorType.TRANSACTION));
            requests = requests.after(broker.ask(4, requests.init(TIMEOUT_MS)));
        }

        void send() {
            if (!isVersion2 && pending.isEmpty()) {
                broker.ask(3, requests.add(SoleBroker.PARTITION, 3));
            }
            pending.add(write(requests.name(), isVersion2 ? 12 : 9, record ->
                    MemoryRecords.withTransactionalRecords(Compression.NONE, requests.id(), requests.epoch(), sequence, record)));
            sequence++;
        }

        void end() {
            if (pending.isEmpty()) {
                return;
            }
            var commits = run.random().nextBoolean();
            var markerOffset = broker.log().offsets().logEndOffset();
            requests = requests.after(broker.ask(isVersion2 ? 5 : 3, requests.end(commits)));
            run.say("offset %d: %s %s", markerOffset, requests.name(), commits ? "commits" : "aborts");
            if (commits) {
                var marker = isVersion2 ? -1 : markerOffset;
                pending.forEach(each -> committed.add(new Written(each.offset(), each.key(), each.number(), marker)));
            }
            pending.clear();
            sequence = isVersion2 ? 0 : sequence;
        }
    }
}
