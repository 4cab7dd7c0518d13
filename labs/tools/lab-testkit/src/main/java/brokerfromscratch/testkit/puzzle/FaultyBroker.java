package brokerfromscratch.testkit.puzzle;

import brokerfromscratch.brokers.Broker;
import brokerfromscratch.brokers.machine.BrokerFailure;
import brokerfromscratch.testkit.Clients;
import brokerfromscratch.testkit.LabCommand;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.ExecutionException;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;

/**
 * Runs a scenario on a broker that has a bug. Readings are written, the power fails during a write, the broker is started again,
 * more readings are written, all are read, and the broker is restarted once more. Then {@link HistoryTopic} tests retention. The
 * events are collected for the learner.
 */
public final class FaultyBroker {
    private static final String TOPIC = "readings";

    /** Settings of the broker. By default, it would look for old segments only after half a minute. */
    private static final Map<String, String> SETTINGS = Map.of("log.retention.check.interval.ms", "500");

    private static final int BEFORE = 400;
    private static final int AFTER = 40;
    private static final long FIRST_TIMESTAMP = 1_767_225_600_000L;         // 2026-01-01: the same seed sends the same records
    static final int PATIENCE_MS = 6_000;
    /** For producers: a broker with a bug may never answer. */
    static final Map<String, Object> PATIENCE = Map.of("delivery.timeout.ms", PATIENCE_MS, "max.block.ms", PATIENCE_MS);

    private final Broker broker;
    private final Random random;
    private final ReadBack readBack = new ReadBack(PATIENCE_MS);
    private final AlarmTopic alarms = new AlarmTopic();
    private final List<String> day = new ArrayList<>();

    private FaultyBroker(Broker broker, long seed) {
        this.broker = broker;
        this.random = new Random(seed);
    }

    /** @param arguments the seed */
    public static void main(String[] arguments) throws Exception {
        Exhibit.show(SETTINGS, broker -> new FaultyBroker(broker, Long.parseLong(arguments[0])).live(), FaultyBroker::commands);
    }

    private static List<String> commands(Broker broker, Path folder) {
        var firstLog = folder.resolve("data").resolve(TOPIC + "-0").resolve("00000000000000000000.log").toString();
        return List.of(LabCommand.typed("look --bootstrap " + broker.bootstrapServers()),
            LabCommand.typed("kafka console-consumer --bootstrap-server " + broker.bootstrapServers() + " --topic " + TOPIC
                + " --partition 0 --from-beginning --timeout-ms 5000"),
            "(the same for %s and %s)".formatted(AlarmTopic.TOPIC, HistoryTopic.TOPIC),
            LabCommand.typed("kafka dump-log --files " + (firstLog.contains(" ") ? '"' + firstLog + '"' : firstLog)),
            "(the same for the .index file beside it; the first use of lab kafka downloads Kafka's tools)");
    }

    /** Runs the scenario and returns its events. A failure is an event, too. */
    private List<String> live() throws IOException, InterruptedException {
        broker.start();
        day.add("%d readings of 5 containers were sent, in batches of 1 to 8; %s.".formatted(BEFORE, send(0, BEFORE)));
        if (newestLog().isEmpty()) {
            return day;                                      // there is no file that a power failure could cut
        }
        day.add("6 alarms were sent to their own topic, from a device whose clock is ten years ahead; %s.".formatted(
            alarms.send(broker.bootstrapServers())));
        broker.kill();
        day.add("The power failed in the middle of a write: of the last batch, " + tear() + ".");
        var torn = alarms.tear(broker.data());
        if (torn != null) {
            day.add("Half of the file %s of %s never reached the disk, either.".formatted(torn, AlarmTopic.TOPIC));
        }
        if (starts() && sendsMore() && stops() && starts()) {
            new HistoryTopic(broker.data(), broker.bootstrapServers()).live(day);
        }
        return day;
    }

    /** This method and the next two return whether the scenario can continue. */
    private boolean starts() throws IOException, InterruptedException {
        try {
            broker.start();
            day.add("The broker was started again.");
            return true;
        } catch (BrokerFailure e) {
            day.add("The broker was started again, but did not become ready. Its log shows why.");
            return false;
        }
    }

    private boolean sendsMore() throws InterruptedException {
        day.add("%d more readings were sent; %s.".formatted(AFTER, send(BEFORE, BEFORE + AFTER)));
        if (broker.isRunning()) {
            day.add("A consumer read the topic from its start: " + readBack.outcome(broker.bootstrapServers(), TOPIC) + ".");
            day.add("It read %s, too: %s.".formatted(AlarmTopic.TOPIC, alarms.readBack(broker.bootstrapServers())));
        }
        if (!broker.isRunning()) {
            day.add("Then the broker stopped by itself. Its log shows why.");
        }
        return broker.isRunning();
    }

    private boolean stops() throws InterruptedException {
        var began = System.nanoTime();
        if (broker.stop(10)) {
            day.add("It was asked to stop, and stopped after %s.".formatted(since(began)));
            return true;
        }
        day.add("It was asked to stop, but has not stopped yet.");
        return false;
    }

    private static String since(long began) {
        return "%.1f s".formatted((System.nanoTime() - began) / 1e9);
    }

    private String send(int from, int to) throws InterruptedException {
        try (var clients = Clients.of(broker.bootstrapServers())) {
            if (from == 0) {
                createTopic(clients);
            }
            return send(clients.producer(PATIENCE), from, to);
        }
    }

    private void createTopic(Clients clients) throws InterruptedException {
        try {
            create(clients, TOPIC, Map.of("retention.ms", "-1"));               // the readings have old timestamps
        } catch (ExecutionException e) {
            day.add("The topic could not be created: " + e.getCause().getMessage() + ".");
        }
    }

    /** Creates a topic with one partition. It does not wait for a leader, because the bug may be there. */
    static void create(Clients clients, String topic, Map<String, String> settings)
            throws ExecutionException, InterruptedException {
        clients.admin().createTopics(List.of(new NewTopic(topic, 1, (short) 1).configs(settings))).all().get();
    }

    private String send(Producer<String, String> producer, int from, int to) throws InterruptedException {
        var began = System.nanoTime();
        try {
            for (int number = from; number < to; number++) {
                var reading = reading(number);
                readBack.sent(reading);
                var sent = producer.send(reading);
                if (random.nextInt(5) == 0 || number == to - 1) {
                    sent.get();
                }
            }
            return "all were acknowledged, after " + since(began);
        } catch (ExecutionException e) {
            return "then one was rejected: " + e.getCause().getMessage().replaceFirst("\\.$", "");
        }
    }

    /** Some readings are late, because their ship had no connection. */
    private ProducerRecord<String, String> reading(int number) {
        var late = random.nextInt(20) == 0 ? random.nextInt(3_600_000) : 0;
        return new ProducerRecord<>(TOPIC, 0, FIRST_TIMESTAMP + number * 1_000L - late, "reefer-" + (1 + random.nextInt(5)),
            "%.1f".formatted(-18 + random.nextGaussian()) + " " + "*".repeat(random.nextInt(60)));
    }

    /** Cuts the end of the file, as a power failure does if the file was not forced. */
    private String tear() throws IOException {
        var log = newestLog().orElseThrow();
        try (var file = FileChannel.open(log, StandardOpenOption.WRITE)) {
            var cut = 1 + random.nextInt(60);
            file.truncate(Math.max(0, file.size() - cut));
            return ("the last %d bytes never reached the disk (%s). Readings in this batch are lost, although they were "
                + "acknowledged; that is not the bug").formatted(cut, log.getFileName());
        }
    }

    private Optional<Path> newestLog() throws IOException {
        try (var files = Files.walk(broker.data())) {
            return files.filter(file -> file.toString().endsWith(".log") && file.getParent().endsWith(TOPIC + "-0")).sorted()
                .reduce((older, newer) -> newer);
        }
    }
}
