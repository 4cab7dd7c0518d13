package brokerfromscratch.incidents.cases;

import brokerfromscratch.brokers.metrics.Samples.Sample;
import brokerfromscratch.incidents.scene.Scene;
import brokerfromscratch.incidents.scene.SecondSite;
import brokerfromscratch.incidents.verdict.Finding;
import brokerfromscratch.incidents.verdict.Stored;
import java.time.Duration;
import java.util.List;
import java.util.stream.Collectors;

/** MirrorMaker fetches one small batch from each broker in each round trip, and the round trip has become long. */
final class SlowMirror implements Incident {
    private static final String LIMIT = "east.consumer.fetch.max.bytes";
    private static final int ON_TIME_SECONDS = 10;

    private SecondSite west;

    @Override
    public void stage(Scene scene) throws Exception {
        west = scene.add(new SecondSite(scene));
        west.settings().add("# MirrorMaker once ran out of memory.").set(LIMIT, 256);
        west.delay(Duration.ofMillis(400));
        scene.gateway().settings().set("batch.size", 256);      // as small as batches are when readings trickle in
        scene.startBrokers();
        west.broker().start();
        scene.createTopic();
        scene.runNormally();
        scene.writeBacklog(1_200);
        west.start();
        scene.await("MirrorMaker has begun to copy", () -> !west.lag().isEmpty());
        scene.fleet().sail(40);
    }

    @Override
    public boolean downloads() {
        return true;
    }

    @Override
    public List<Finding> findings(Scene scene) throws InterruptedException {
        var seconds = west.lag().stream().mapToDouble(Sample::value).max();
        if (!west.isRunning() || seconds.isEmpty()) {
            return List.of(new Finding(false, "The second site gets no copies."));
        }
        return List.of(Finding.of(seconds.getAsDouble() <= ON_TIME_SECONDS, "The second site is up to date.",
            "The second site is %,.0f seconds behind.".formatted(seconds.getAsDouble())));
    }

    /** A reading was skipped if west lacks it, but has a later one of the same partition. */
    @Override
    public List<String> costs(Scene scene, List<Stored> readings) {
        var copied = Stored.all(west.clientSettings()).stream().map(Stored::id).collect(Collectors.toSet());
        var lastCopied = readings.stream().filter(reading -> copied.contains(reading.id()))
            .collect(Collectors.toMap(Stored::partition, Stored::offset, Math::max));
        var skipped = readings.stream().filter(reading -> !copied.contains(reading.id())
            && reading.offset() < lastCopied.getOrDefault(reading.partition(), 0L)).count();
        return skipped == 0 ? List.of() : List.of("The second site will never get %,d readings.".formatted(skipped));
    }

    @Override
    public List<Repair> repairs() {
        return List.of(
            Repair.free("fetch more in each round trip", scene -> {
                west.settings().set(LIMIT, 8_000_000);
                restartMirror(scene);
            }),
            new Repair("fetch more, and start at the end", "will never get", scene -> {
                west.settings().set(LIMIT, 8_000_000).set("east.consumer.auto.offset.reset", "latest")
                    .set("offset.storage.topic", "second-offsets").set("config.storage.topic", "second-configs");
                restartMirror(scene);
            }));
    }

    private void restartMirror(Scene scene) throws Exception {
        west.restart();
        scene.await("the mirror is up to date", () -> findings(scene).get(0).holds());
    }
}
