package brokerfromscratch.checks;

import static brokerfromscratch.checks.Queue.deliveries;
import static brokerfromscratch.checks.Queue.finish;
import static brokerfromscratch.checks.Queue.take;
import static brokerfromscratch.checks.Queue.work;
import static org.apache.kafka.clients.consumer.AcknowledgeType.ACCEPT;
import static org.apache.kafka.clients.consumer.AcknowledgeType.REJECT;
import static org.apache.kafka.clients.consumer.AcknowledgeType.RELEASE;
import static org.apache.kafka.clients.consumer.AcknowledgeType.RENEW;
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
import java.util.Set;
import java.util.stream.IntStream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.GroupListing;
import org.apache.kafka.clients.admin.ListGroupsOptions;
import org.apache.kafka.clients.admin.RecordsToDelete;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.errors.GroupIdNotFoundException;
import org.apache.kafka.common.errors.GroupNotEmptyException;
import org.apache.kafka.common.errors.InconsistentGroupProtocolException;
import org.apache.kafka.common.errors.InvalidRecordStateException;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInfo;

@PublicProtocol
@ClusterTest(settings = {"offsets.topic.num.partitions=1", "group.share.heartbeat.interval.ms=100",
    "group.share.min.heartbeat.interval.ms=100", "group.share.min.record.lock.duration.ms=1000",
    "share.coordinator.state.topic.num.partitions=1", "share.coordinator.state.topic.replication.factor=1",
    "share.coordinator.state.topic.min.isr=1", "transaction.state.log.num.partitions=1"})
@DisplayName("A share group of Kafka's own consumers")
class ShareGroupCheck {
    private Queue queue;
    private Admin admin;

    @BeforeEach
    void givenAQueue(Cluster cluster, Clients clients, TestInfo test) throws Exception {
        queue = new Queue(test.getTestMethod().orElseThrow().getName(), cluster, clients);
        admin = clients.admin();
        clients.createTopic(queue.name, 1);
        queue.set("share.auto.offset.reset", "earliest");
    }

    @AfterEach
    void closeWorkers() {
        queue.close();
    }

    @Test
    @DisplayName("lets several workers take records of one batch, and has the unfinished ones as its lag")
    void sharesAPartition() {
        queue.add("a", "b", "c", "d", "e");
        var slow = queue.worker(2);
        var held = take(slow);

        assertThat(deliveries(held)).containsExactly("a1", "b1");
        var ofOther = work(queue.worker(10), 1, ACCEPT);
        queue.awaitLag(5 - ofOther.size());

        assertThat(finish(slow, held, ACCEPT)).isEmpty();
        var fetchedAhead = work(slow, 3 - ofOther.size(), ACCEPT);      // Kafka's client sometimes fetches ahead
        assertThat(List.of(fetchedAhead, ofOther))
                .isIn(List.of(List.of(), List.of("c1", "d1", "e1")), List.of(List.of("c1", "d1"), List.of("e1")));
        queue.awaitLag(0);
    }

    @Test
    @Tag("long")
    @DisplayName("gets the records of hundreds of partitions, each once")
    void readsManyPartitions(Clients clients) throws Exception {
        var jobs = IntStream.range(0, 250).mapToObj(i -> "job " + i + ", delivery ").toList();
        clients.createTopic("wide", jobs.size());
        try (var producer = clients.producer(Map.of())) {
            jobs.forEach(job -> producer.send(new ProducerRecord<>("wide", jobs.indexOf(job), job, job)));
        }
        var worker = queue.worker(500);
        worker.subscribe(List.of("wide"));

        assertThat(work(worker, jobs.size(), ACCEPT)).hasSameSizeAs(jobs).containsAll(jobs.stream().map(job -> job + 1).toList());
    }

    @Test
    @Tag("long")
    @DisplayName("gets a released record again until its limit, the last time alone, and a rejected one never")
    void countsDeliveries() throws Exception {
        queue.set("share.delivery.count.limit", "3");
        queue.add("a", "b");
        var worker = queue.worker(10);

        assertThat(work(worker, 4, RELEASE)).containsExactly("a1", "b1", "a2", "b2");
        assertThat(List.of(work(worker, 1, RELEASE), work(worker, 1, RELEASE)))
                .containsExactly(List.of("a3"), List.of("b3"));
        queue.add("c");
        assertThat(work(worker, 1, REJECT)).containsExactly("c1");
        queue.awaitLag(0);
    }

    @Test
    @Tag("long")
    @DisplayName("gives a record to another worker when its lock has expired, and refuses the late acknowledgement")
    void locksExpire() throws Exception {
        queue.set("share.record.lock.duration.ms", "1000");
        queue.add("a");
        var slow = queue.worker(1);
        var held = take(slow);

        var again = deliveries(take(queue.worker(1)));
        assertThat(finish(slow, held, ACCEPT)).singleElement().isInstanceOf(InvalidRecordStateException.class);
        // Kafka's client sometimes fetches ahead. Then the slow worker has taken the second delivery, too, and let it expire.
        if (again.equals(List.of("a3"))) {
            again = deliveries(take(slow));
        }
        assertThat(again).containsExactly("a2");
    }

    @Test
    @Tag("long")
    @DisplayName("lets a worker renew its lock, and gets the records of one that closes")
    void renewsAndCloses() {
        queue.add("a");
        var worker = queue.worker(1);
        assertThat(finish(worker, take(worker), RENEW)).isEmpty();
        assertThat(deliveries(take(worker))).containsExactly("a1");

        worker.close();
        assertThat(work(queue.worker(1), 1, ACCEPT)).containsExactly("a2");
    }

    @Test
    @Tag("long")
    @DisplayName("with read_committed skips aborted transactions, and waits for open ones")
    void readsCommitted(Clients clients) throws Exception {
        queue.set("share.isolation.level", "read_committed");
        var producer = clients.producer(Map.of("transactional.id", queue.name));
        producer.initTransactions();
        for (var job : List.of("aborted", "committed", "aborted", "open")) {
            producer.beginTransaction();
            producer.send(new ProducerRecord<>(queue.name, job)).get();
            if (job.equals("aborted")) {
                producer.abortTransaction();
            } else if (job.equals("committed")) {
                producer.commitTransaction();
            }
        }
        var worker = queue.worker(10);

        assertThat(work(worker, 1, ACCEPT)).containsExactly("committed1");
        assertThat(worker.poll(Duration.ofMillis(200))).isEmpty();
        producer.commitTransaction();
        assertThat(work(worker, 1, ACCEPT)).containsExactly("open1");
    }

    @Test
    @Tag("long")
    @DisplayName("continues after records that were deleted")
    void followsTheLogStart() throws Exception {
        queue.add("a", "b", "c");
        admin.alterShareGroupOffsets(queue.name, Map.of(queue.partition, 0L)).all().get();
        queue.add("d");
        admin.deleteRecords(Map.of(queue.partition, RecordsToDelete.beforeOffset(3))).all().get();

        assertThat(work(queue.worker(10), 1, ACCEPT)).containsExactly("d1");
        queue.awaitLag(0);
    }

    @Test
    @Tag("long")
    @DisplayName("is listed and described, and can be reset and deleted only without members")
    void isAdministered() throws Exception {
        queue.add("a", "b");
        var worker = queue.worker(10);
        work(worker, 2, ACCEPT);

        assertThat(admin.listGroups(ListGroupsOptions.forShareGroups()).all().get()).extracting(GroupListing::groupId)
                .contains(queue.name);
        assertThat(admin.describeShareGroups(List.of(queue.name)).all().get().get(queue.name).members()).singleElement()
                .returns(Set.of(queue.partition), member -> member.assignment().topicPartitions());
        assertThatThrownBy(() -> admin.alterShareGroupOffsets(queue.name, Map.of(queue.partition, 1L)).all().get())
                .hasCauseInstanceOf(GroupNotEmptyException.class);
        assertThatThrownBy(() -> admin.deleteShareGroups(List.of(queue.name)).all().get())
                .hasCauseInstanceOf(GroupNotEmptyException.class);
        worker.close();

        admin.alterShareGroupOffsets(queue.name, Map.of(queue.partition, 1L)).all().get();
        assertThat(workAlone(1)).containsExactly("b1");
        admin.deleteShareGroupOffsets(queue.name, Set.of(queue.name)).all().get();
        assertThat(queue.offset()).isEmpty();
        assertThat(workAlone(2)).containsExactly("a1", "b1");
        admin.deleteShareGroups(List.of(queue.name)).all().get();
        assertThat(admin.listGroups().all().get()).extracting(GroupListing::groupId).doesNotContain(queue.name);
        assertThat(workAlone(2)).containsExactly("a1", "b1");
    }

    private List<String> workAlone(int count) {
        try (var worker = queue.worker(10)) {
            return work(worker, count, ACCEPT);
        }
    }

    @Test
    @Tag("long")
    @DisplayName("keeps consumers of both other protocols out")
    void keepsItsId(Clients clients) throws Exception {
        admin.alterShareGroupOffsets(queue.name, Map.of(queue.partition, 0L)).all().get();
        for (var protocol : List.of("classic", "consumer")) {
            var consumer = clients.consumer(Map.of("group.id", queue.name, "group.protocol", protocol));
            consumer.subscribe(List.of(queue.name));
            assertThatThrownBy(() -> consumer.poll(Queue.PATIENCE))
                    .isInstanceOfAny(InconsistentGroupProtocolException.class, GroupIdNotFoundException.class);
        }
    }

    @Test
    @Tag("long")
    @DisplayName("remembers what was accepted and released when its broker restarts")
    void survivesARestart(Cluster cluster) {
        queue.add("a", "b", "c");
        var errors = new ArrayList<Exception>();
        // Closing sends the acknowledgements. After a commitSync, a client that fetches ahead could take a and c again.
        try (var worker = queue.worker(3)) {
            worker.setAcknowledgementCommitCallback((offsets, errorOrNull) -> errors.add(errorOrNull));
            var taken = take(worker);
            worker.acknowledge(taken.get(0), RELEASE);
            worker.acknowledge(taken.get(1), ACCEPT);
            worker.acknowledge(taken.get(2), RELEASE);
        }
        assertThat(errors).containsOnlyNulls();
        cluster.restart(cluster.onlyBroker());

        assertThat(workAlone(2)).containsExactly("a2", "c2");
    }
}
