package brokerfromscratch.lab.sites;

import brokerfromscratch.brokers.TwoSites;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.consumer.CloseOptions;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.InterruptException;

/**
 * Measures what the loss of east costs, with MirrorMaker between two sites. Each layout has its own topic: all records
 * of {@code passive} are written and read in east, and half of the records of {@code active} are written on each site.
 */
final class MirroredTrial implements Trial {
    private static final String PASSIVE = "passive";
    private static final String ACTIVE = "active";
    private static final String GROUP = "monitor";
    private static final TopicPartition COPY = new TopicPartition("east." + PASSIVE, 0);

    @Override
    public List<Cost> run(Path folder, Function<Path, List<String>> command, Duration roundTrip)
            throws IOException, InterruptedException, ExecutionException {
        try (var sites = TwoSites.in(folder, command)) {
            sites.startBrokers();
            for (var site : sites.both()) {
                createTopics(site.bootstrapServers());
            }
            sites.start();
            sites.delay(roundTrip);
            return loseEast(sites, sites.east().bootstrapServers(), sites.west().bootstrapServers());
        }
    }

    private static List<Cost> loseEast(TwoSites sites, String east, String west) throws InterruptedException {
        var only = new Gateway("only", PASSIVE, east, west);
        var eastern = new Gateway("eastern", ACTIVE, east, west);
        var western = new Gateway("western", ACTIVE, west, null);
        var read = ConcurrentHashMap.<String>newKeySet();
        var monitor = new Thread(() -> readAndCommit(east, read), GROUP);
        try (var inWest = Trial.consumer(west, GROUP)) {
            List<Double> passiveMs;
            List<Double> activeMs;
            try (only; eastern; western) {
                passiveMs = only.timeWrites();
                activeMs = eastern.timeWrites();
                monitor.start();
                only.start(RECORDS_PER_SECOND);
                eastern.start(RECORDS_PER_SECOND / 2);
                western.start(RECORDS_PER_SECOND / 2);
                Trial.await("a translated offset", () -> translatedOffset(inWest) > 0);
                TimeUnit.SECONDS.sleep(SECONDS_BEFORE_THE_LOSS);
                List.of(only, eastern).forEach(Gateway::requireNoFailure);
                sites.east().kill();
                only.awaitProgress("writes to west");
                eastern.awaitProgress("writes to west");
            } finally {
                monitor.interrupt();
            }
            var readAgain = Trial.keys(west, COPY.topic()).stream().skip(translatedOffset(inWest)).filter(read::contains).count();
            var passive = Trial.keys(west, COPY.topic(), PASSIVE);
            var active = Trial.keys(west, "east." + ACTIVE, ACTIVE);
            return List.of(new Cost("active/passive", passiveMs, only.missingIn(passive), only.longestPauseSeconds(), readAgain),
                new Cost("active/active", activeMs, eastern.missingIn(active) + western.missingIn(active),
                    eastern.longestPauseSeconds(), null));
        }
    }

    private static void createTopics(String bootstrapServers) throws InterruptedException, ExecutionException {
        try (var admin = Admin.create(Map.of("bootstrap.servers", bootstrapServers))) {
            admin.createTopics(List.of(new NewTopic(PASSIVE, 1, (short) 1), new NewTopic(ACTIVE, 1, (short) 1))).all().get();
        }
    }

    /** Commits after each poll, so the group's offset in east is as new as it can be. Ends when it is interrupted. */
    private static void readAndCommit(String east, Set<String> read) {
        var consumer = Trial.consumer(east, GROUP);
        try {
            consumer.assign(List.of(new TopicPartition(PASSIVE, 0)));
            while (true) {
                consumer.poll(Duration.ofSeconds(1)).forEach(record -> read.add(record.key()));
                consumer.commitSync();
                TimeUnit.MILLISECONDS.sleep(20);
            }
        } catch (InterruptException | InterruptedException ended) {
            Thread.interrupted();
            consumer.close(CloseOptions.timeout(Duration.ZERO));
        }
    }

    private static long translatedOffset(Consumer<String, String> inWest) {
        var committed = inWest.committed(Set.of(COPY)).get(COPY);
        return committed == null ? 0 : committed.offset();
    }
}
