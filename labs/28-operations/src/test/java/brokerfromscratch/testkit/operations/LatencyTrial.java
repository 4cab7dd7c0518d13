package brokerfromscratch.testkit.operations;

import brokerfromscratch.testkit.Clients;
import brokerfromscratch.testkit.Cluster;
import brokerfromscratch.testkit.shell.ShellCommands;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.IntStream;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import workbook.operations.Latency;
import workbook.operations.Latency.Timer;
import workbook.operations.Latency.Trip;

/**
 * Sends readings at a steady rate through a new partition, and measures how long each takes to reach a consumer. Producer and
 * consumer are in this JVM, so they have the same clock.
 */
public final class LatencyTrial {
    public static final String HEADINGS = """
            -ms end to end- ----ms waited for-----  records   bytes
                p50     p99  batch leader follower /request /record  settings""";
    private static final int PATIENCE_MS = 30_000;             // a reading counts as lost if none arrives for this long
    private static final String READING =
            "{\"container\":\"container-%d\",\"ship\":\"Nordlicht\",\"time\":%d,\"celsius\":-18.%d,\"door\":\"closed\"}";

    /** Times are in milliseconds. Those of the leader are NaN if its metrics cannot be read. */
    public record Result(String settings, double medianMs, double p99Ms, double batchMs, double leaderMs, double followersMs,
            double recordsPerRequest, double bytesPerRecord) {
        @Override
        public String toString() {
            return String.format(Locale.ROOT, "%7.1f %7.1f %6.1f %6.1f %8.1f %8.0f %7.0f  %s", medianMs, p99Ms, batchMs, leaderMs,
                    followersMs, recordsPerRequest, bytesPerRecord, settings);
        }
    }

    private final Cluster cluster;
    private final int perSecond;
    private final int count;

    /** @param count the readings of one run */
    public LatencyTrial(Cluster cluster, int perSecond, int count) {
        this.cluster = cluster;
        this.perSecond = perSecond;
        this.count = count;
    }

    /** For JShell: sends 1,000 readings a second for two seconds, with settings such as {@code "linger.ms=50"}. */
    public static void latency(String... settings) throws Exception {
        latency(1_000, settings);
    }

    /** The same at another rate. */
    public static void latency(int perSecond, String... settings) throws Exception {
        if (perSecond < 1 || perSecond > 200_000) {
            throw new IllegalArgumentException("send between 1 and 200000 readings a second, not " + perSecond);
        }
        System.out.println(HEADINGS + "\n" + new LatencyTrial(ShellCommands.cluster(), perSecond, 2 * perSecond).run(settings));
    }

    /** @param settings each as {@code name=value}. Those that begin with {@code fetch.} are for the consumer */
    public Result run(String... settings) throws Exception {
        var topic = "latency-" + UUID.randomUUID();
        try (var clients = Clients.of(cluster)) {
            var producer = clients.producer(parsed(settings, false));
            var consumer = clients.consumer(parsed(settings, true));
            clients.createTopic(topic, 1);
            consumer.assign(List.of(new TopicPartition(topic, 0)));
            consumer.seek(new TopicPartition(topic, 0), 0);
            producer.send(reading(topic, count));              // both clients connect before the clock starts
            producer.flush();
            Clients.next(consumer, 1);

            var leader = clients.leader(topic, 0);
            var before = cluster.metrics(leader);
            var trips = travel(producer, consumer, topic);
            var after = cluster.metrics(leader);
            var records = metric(producer, "records-per-request-avg");
            return new Result(settings.length == 0 ? "the defaults" : String.join(" ", settings),
                    Latency.percentileMs(trips, 50), Latency.percentileMs(trips, 99), metric(producer, "record-queue-time-avg"),
                    meanMs(before, after, "RequestQueueTimeMs") + meanMs(before, after, "LocalTimeMs"),
                    meanMs(before, after, "RemoteTimeMs"), records, metric(producer, "batch-size-avg") / records);
        }
    }

    private static Map<String, Object> parsed(String[] settings, boolean forConsumer) {
        var parsed = new HashMap<String, Object>(Map.of("request.timeout.ms", PATIENCE_MS));
        if (!forConsumer) {
            parsed.put("delivery.timeout.ms", 4 * PATIENCE_MS);
        }
        for (var setting : settings) {
            var pair = setting.split("=", 2);
            if (pair.length < 2) {
                throw new IllegalArgumentException("a setting looks like \"linger.ms=50\", but this is \"" + setting + "\"");
            }
            if (setting.startsWith("fetch.") == forConsumer) {
                parsed.put(pair[0].strip(), pair[1].strip());
            }
        }
        return parsed;
    }

    /** The schedule is fixed in advance, so a {@code send} that blocks makes later readings late, and does not remove them. */
    private List<Trip> travel(Producer<String, String> producer, Consumer<String, String> consumer, String topic) {
        var readings = IntStream.range(0, count).mapToObj(number -> reading(topic, number)).toList();
        var arrivals = CompletableFuture.supplyAsync(() -> receive(consumer), task -> new Thread(task, "consumer").start());
        var sent = new ArrayList<Trip>();
        var beganMs = nowMs();
        for (var reading : readings) {
            var dueMs = beganMs + sent.size() * 1e3 / perSecond;
            while (nowMs() < dueMs) {
                LockSupport.parkNanos((long) ((dueMs - nowMs()) * 1e6));
            }
            sent.add(new Trip(dueMs, nowMs(), null));
            producer.send(reading);
        }
        var receivedMs = arrivals.join();
        return IntStream.range(0, count).mapToObj(i -> new Trip(sent.get(i).dueMs(), sent.get(i).sentMs(), receivedMs.get(i)))
                .toList();
    }

    /** Returns when each reading has arrived, by its number. */
    private Map<Integer, Double> receive(Consumer<String, String> consumer) {
        var receivedMs = new HashMap<Integer, Double>();
        while (receivedMs.size() < count) {
            var records = consumer.poll(Duration.ofMillis(PATIENCE_MS));
            var nowMs = nowMs();
            if (records.isEmpty()) {
                break;
            }
            records.forEach(record -> receivedMs.putIfAbsent(Integer.valueOf(record.key()), nowMs));
        }
        return receivedMs;
    }

    private static ProducerRecord<String, String> reading(String topic, int number) {
        return new ProducerRecord<>(topic, Integer.toString(number),
                String.format(Locale.ROOT, READING, number * 7 % 1_000, 1_800_000_000_000L + number, number % 10));
    }

    private static double metric(Producer<?, ?> producer, String name) {
        return producer.metrics().entrySet().stream()
                .filter(each -> each.getKey().name().equals(name) && each.getKey().group().equals("producer-metrics"))
                .mapToDouble(each -> (Double) each.getValue().metricValue()).findFirst().orElseThrow();
    }

    private static double meanMs(Map<String, Map<String, Number>> before, Map<String, Map<String, Number>> after, String part) {
        var name = "kafka.network:type=RequestMetrics,name=" + part + ",request=Produce";
        return before.containsKey(name) && after.containsKey(name)
                ? Math.max(0, Latency.meanMsBetween(timer(before.get(name)), timer(after.get(name)))) : Double.NaN;
    }

    private static Timer timer(Map<String, Number> attributes) {
        return new Timer(attributes.get("Count").longValue(), attributes.get("Mean").doubleValue());
    }

    private static double nowMs() {
        return System.nanoTime() / 1e6;
    }
}
