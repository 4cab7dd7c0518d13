package brokerfromscratch.checks;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import brokerfromscratch.testkit.Clients;
import brokerfromscratch.testkit.Cluster;
import brokerfromscratch.testkit.ClusterTest;
import brokerfromscratch.testkit.PublicProtocol;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.stream.IntStream;
import minibroker.runtime.Pacer;
import org.apache.kafka.clients.admin.AbortTransactionSpec;
import org.apache.kafka.clients.admin.ListTransactionsOptions;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.TransactionListing;
import org.apache.kafka.clients.admin.TransactionState;
import org.apache.kafka.clients.consumer.CommitFailedException;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.ProducerFencedException;
import org.apache.kafka.common.errors.TimeoutException;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInfo;

@PublicProtocol
@ClusterTest(settings = {"transaction.state.log.num.partitions=3", "offsets.topic.num.partitions=2",
    "group.initial.rebalance.delay.ms=0", "transaction.abort.timed.out.transaction.cleanup.interval.ms=50"})
@DisplayName("With stock clients, a transaction")
class TransactionsCheck {
    private Clients clients;
    private String name;                     // of the topic, the group and the transactional id
    private TopicPartition first;

    @BeforeEach
    void givenATopic(Clients testClients, TestInfo test) throws Exception {
        clients = testClients;
        name = test.getTestMethod().orElseThrow().getName();
        first = new TopicPartition(name, 0);
        clients.createTopic(name, 2);
    }

    @Test
    @DisplayName("is read in all its partitions if it is committed, and in none if it is aborted")
    void allOrNothing() throws Exception {
        var producer = start(name);
        begin(producer, "a").commitTransaction();
        begin(producer, "b").abortTransaction();
        begin(producer, "c").commitTransaction();

        assertThat(committed(0, 2)).containsExactly("a", "c");
        assertThat(committed(1, 2)).containsExactly("a", "c");
        assertThat(clients.read(first, 3)).extracting(ConsumerRecord::offset).containsExactly(0L, 2L, 4L);
    }

    @Test
    @Tag("long")
    @DisplayName("may have more partitions than the broker writes or sends in one turn")
    void manyPartitions() throws Exception {
        var all = IntStream.range(0, Pacer.MAX_STEPS + 10).mapToObj(i -> new TopicPartition("wide", i)).toList();
        clients.admin().createTopics(List.of(new NewTopic("wide", Optional.of(all.size()), Optional.empty()))).all().get();
        var consumer = consumer();
        consumer.assign(all);
        consumer.seekToBeginning(all);
        consumer.endOffsets(all, Duration.ofMinutes(1));        // waits until all logs are open, which takes Kafka a while
        var producer = clients.producer(Map.of("transactional.id", name, "linger.ms", 1_000, "delivery.timeout.ms", 120_000));
        producer.initTransactions();

        producer.beginTransaction();
        all.forEach(each -> producer.send(new ProducerRecord<>(each.topic(), each.partition(), null, "x")));
        producer.flush();
        producer.commitTransaction();

        var read = new ArrayList<TopicPartition>();
        for (int polls = 0; polls < all.size() && read.size() < all.size(); polls++) {
            read.addAll(consumer.poll(Duration.ofMillis(200)).partitions());
        }
        assertThat(read).containsExactlyInAnyOrderElementsOf(all);
    }

    @Test
    @DisplayName("holds back later records while it is open")
    void holdsBack() throws Exception {
        var slow = begin(start(name), "slow");
        begin(start(name + "-other"), "fast").commitTransaction();
        assertThat(consumer().endOffsets(List.of(first))).containsEntry(first, 0L);

        slow.commitTransaction();
        assertThat(committed(0, 2)).containsExactly("slow", "fast");
    }

    @Test
    @DisplayName("is aborted when a new producer starts with the same id, and the old one is fenced")
    void fences() throws Exception {
        var old = begin(start(name), "old");
        begin(start(name), "new").commitTransaction();

        assertThatThrownBy(old::commitTransaction).isInstanceOf(ProducerFencedException.class);
        assertThat(committed(0, 1)).containsExactly("new");
    }

    @Test
    @DisplayName("is aborted after its timeout, and cannot be committed then")
    void timesOut() throws Exception {
        var slow = clients.producer(Map.of("transactional.id", name, "transaction.timeout.ms", 1_000));
        slow.initTransactions();
        slow.beginTransaction();
        slow.send(new ProducerRecord<>(name, 0, "key", "slow")).get();
        clients.producer().send(new ProducerRecord<>(name, 0, "key", "plain")).get();

        assertThat(committed(0, 1)).containsExactly("plain");
        assertThatThrownBy(slow::commitTransaction).isInstanceOf(KafkaException.class);
    }

    @Test
    @DisplayName("commits the offsets of a group with its records, and consumers wait for the result")
    void offsets() throws Exception {
        var producer = start(name);
        withOffset(begin(producer, "a"), 7).commitTransaction();
        assertThat(committedOffset()).isEqualTo(7);

        withOffset(begin(producer, "b"), 8);
        assertThatThrownBy(() -> consumer().committed(Set.of(first), Duration.ofMillis(200)))
                .isInstanceOf(TimeoutException.class);
        producer.abortTransaction();
        assertThat(committedOffset()).isEqualTo(7);
    }

    @Test
    @DisplayName("does not replace an offset that was written after its own")
    void laterOffset() throws Exception {
        var early = withOffset(begin(start(name), "a"), 1);
        withOffset(begin(start(name + "-other"), "b"), 2).commitTransaction();
        early.commitTransaction();
        assertThat(committedOffset()).isEqualTo(2);

        withOffset(begin(early, "c"), 3);
        consumer().commitSync(Map.of(first, new OffsetAndMetadata(4)));
        early.commitTransaction();
        assertThat(committedOffset()).isEqualTo(4);
    }

    @Test
    @DisplayName("cannot commit offsets for a member that has left its group")
    void formerMember() throws Exception {
        var producer = start(name);
        begin(producer, "a").commitTransaction();
        var member = consumer();
        member.subscribe(List.of(name));
        assertThat(Clients.next(member, 1)).isNotEmpty();
        var before = member.groupMetadata();
        member.close();

        producer.beginTransaction();
        assertThatThrownBy(() -> producer.sendOffsetsToTransaction(Map.of(first, new OffsetAndMetadata(1)), before))
                .isInstanceOf(CommitFailedException.class);
    }

    @Test
    @DisplayName("continues after a restart of the broker")
    void restart(Cluster cluster) throws Exception {
        var producer = start(name);
        begin(producer, "a").abortTransaction();
        withOffset(begin(producer, "b"), 5);
        cluster.restart(cluster.brokerIds().get(0));

        assertThat(consumer().endOffsets(List.of(first))).containsEntry(first, 2L);
        producer.commitTransaction();
        assertThat(committed(0, 1)).containsExactly("b");
        assertThat(committedOffset()).isEqualTo(5);
    }

    @Test
    @DisplayName("is listed and described while it is open, and an operator can abort it in a partition")
    void described() throws Exception {
        begin(start(name), "a");
        var admin = clients.admin();
        var open = admin.describeTransactions(List.of(name)).description(name).get();
        assertThat(open.state()).isEqualTo(TransactionState.ONGOING);
        assertThat(open.topicPartitions()).containsExactlyInAnyOrder(first, new TopicPartition(name, 1));
        assertThat(admin.listTransactions(new ListTransactionsOptions().filterOnTransactionalIdPattern("desc.*")).all().get())
                .containsExactly(new TransactionListing(name, open.producerId(), TransactionState.ONGOING));
        assertThat(admin.describeProducers(List.of(first)).partitionResult(first).get().activeProducers())
                .extracting(each -> List.of(each.producerId(), each.lastSequence(), each.currentTransactionStartOffset()))
                .containsExactly(List.of(open.producerId(), 0, OptionalLong.of(0)));

        admin.abortTransaction(new AbortTransactionSpec(first, open.producerId(), (short) open.producerEpoch(), 0)).all().get();
        assertThat(consumer().endOffsets(List.of(first))).containsEntry(first, 2L);
    }

    private Producer<String, String> start(String transactionalId) {
        var producer = clients.producer(Map.of("transactional.id", transactionalId, "linger.ms", 0));
        producer.initTransactions();
        return producer;
    }

    /** Begins a transaction that has this value in both partitions. */
    private Producer<String, String> begin(Producer<String, String> producer, String value) throws Exception {
        producer.beginTransaction();
        producer.send(new ProducerRecord<>(name, 0, "key", value)).get();
        producer.send(new ProducerRecord<>(name, 1, "key", value)).get();
        return producer;
    }

    private Producer<String, String> withOffset(Producer<String, String> producer, long offset) {
        producer.sendOffsetsToTransaction(Map.of(first, new OffsetAndMetadata(offset)), consumer().groupMetadata());
        return producer;
    }

    private Consumer<String, String> consumer() {
        return clients.consumer(Map.of("group.id", name, "isolation.level", "read_committed", "enable.auto.commit", false,
                "auto.offset.reset", "earliest", "fetch.max.wait.ms", 50));
    }

    private long committedOffset() {
        return consumer().committed(Set.of(first)).get(first).offset();
    }

    private List<String> committed(int partition, int count) {
        var consumer = consumer();
        consumer.assign(List.of(new TopicPartition(name, partition)));
        consumer.seek(new TopicPartition(name, partition), 0);
        return Clients.next(consumer, count).stream().map(ConsumerRecord::value).toList();
    }
}
