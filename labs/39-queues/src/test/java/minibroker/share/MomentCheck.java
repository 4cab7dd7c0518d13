package minibroker.share;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import brokerfromscratch.testkit.Clients;
import brokerfromscratch.testkit.Cluster;
import brokerfromscratch.testkit.ClusterKind;
import brokerfromscratch.testkit.ClusterTest;
import brokerfromscratch.testkit.PublicProtocol;
import brokerfromscratch.testkit.check.Moment;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.stream.LongStream;
import minibroker.share.Workers.Kind;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.ListShareGroupOffsetsSpec;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.config.ConfigResource;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@Moment
@PublicProtocol
@ClusterTest(on = ClusterKind.PROCESS, settings = {"group.initial.rebalance.delay.ms=0", "offsets.topic.num.partitions=1",
    "group.min.session.timeout.ms=2000"})
@DisplayName("The moment: A consumer group and a share group of unmodified clients do the same jobs")
class MomentCheck {
    private static final int JOBS = 20;
    private static final List<Long> OFFSETS = LongStream.range(0, JOBS).boxed().toList();

    @Test
    @DisplayName("in the share group, quick jobs pass the slow one, and that of a killed worker is delivered again")
    void quickJobsPass(Cluster cluster, Clients clients) throws Exception {
        var admin = clients.admin();
        try (var consumers = new Workers(Kind.CONSUMER, cluster.bootstrapServers());
                var sharers = new Workers(Kind.SHARE, cluster.bootstrapServers())) {
            addJobs(clients, admin);
            KilledWorker.startAndKill(cluster.bootstrapServers());
            var killedNanos = System.nanoTime();
            consumers.start(3, Workers::work);
            sharers.start(3, job -> {
                Workers.work(job);
                if (job.value().equals(Workers.SLOW)) {             // so the outcome does not depend on the machine's speed
                    until("other jobs pass the slow one", () -> sharers.jobsDone() >= JOBS - 4);
                }
            });
            until("all jobs are done", () -> {
                assertThat(List.of(consumers, sharers)).flatMap(workers -> workers.flaws).isEmpty();
                return consumers.jobsDone() == JOBS && sharers.jobsDone() == JOBS;
            });
            print(consumers, sharers, killedNanos);

            assertThat(List.of(consumers, sharers)).flatMap(workers -> workers.flaws).isEmpty();
            assertThat(order(consumers).stream().distinct()).as("the consumer group's jobs").containsExactlyElementsOf(OFFSETS);
            assertThat(order(sharers)).as("the share group's jobs").containsExactlyInAnyOrderElementsOf(OFFSETS);
            assertThat(sharers.done.get(order(sharers).indexOf(0L)).job().deliveryCount())
                    .as("the deliveries of job 0").contains((short) 2);
            until("the start offset is after the last job", () -> hasPassedAllJobs(admin));
        }
        System.out.println("With your code, quick jobs passed the slow one, and the job of the killed worker came again.");
    }

    /** The share group must begin at the first of them. */
    private static void addJobs(Clients clients, Admin admin) throws Exception {
        var group = new ConfigResource(ConfigResource.Type.GROUP, Kind.SHARE.name());
        var earliest = new AlterConfigOp(new ConfigEntry("share.auto.offset.reset", "earliest"), AlterConfigOp.OpType.SET);
        admin.incrementalAlterConfigs(Map.of(group, List.of(earliest))).all().get();
        clients.createTopic(Workers.TOPIC, 1);
        var producer = clients.producer();
        OFFSETS.forEach(job -> producer.send(new ProducerRecord<>(Workers.TOPIC, job == 1 ? Workers.SLOW : Workers.QUICK)));
        producer.flush();
    }

    private static void print(Workers consumers, Workers sharers, long killedNanos) {
        System.out.println("20 jobs are in one partition. Job 1 takes 2 s, and each other one 0.05 s.");
        System.out.println("A worker is killed during job 0, and three others go on.");
        System.out.println("                    job 0 is      all are       jobs done after     in order");
        System.out.println("                    done after    done after    the slow one");
        for (var workers : List.of(consumers, sharers)) {
            var order = order(workers).stream().distinct().toList();
            System.out.printf(Locale.ROOT, "  %-17s %.1f s         %.1f s         %2d                  %s%n",
                    workers == consumers ? "consumer group" : "share group",
                    workers.secondsUntil(job -> job.offset() == 0, killedNanos),
                    workers.secondsUntil(job -> true, killedNanos),
                    JOBS - 1 - order.indexOf(1L), order.equals(OFFSETS) ? "yes" : "no");
        }
    }

    private static List<Long> order(Workers workers) {
        return workers.done.stream().map(done -> done.job().offset()).toList();
    }

    /** The start offset that Apache Kafka reports is one write behind, so there only the lag shows that no job is left. */
    private static boolean hasPassedAllJobs(Admin admin) throws Exception {
        var progress = admin.listShareGroupOffsets(Map.of(Kind.SHARE.name(), new ListShareGroupOffsetsSpec()))
                .partitionsToOffsetInfo(Kind.SHARE.name()).get().get(new TopicPartition(Workers.TOPIC, 0));
        var isOnKafka = List.of("APACHE", "TESTCONTAINERS").contains(System.getProperty("cluster", ""));
        return isOnKafka ? progress.lag().orElse(-1L) == 0 : progress.startOffset() == JOBS;
    }

    private static void until(String what, Callable<Boolean> condition) {
        await(what).dontCatchUncaughtExceptions().pollInterval(Duration.ofMillis(10)).atMost(Workers.PATIENCE).until(condition);
    }
}
