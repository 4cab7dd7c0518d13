package brokerfromscratch.incidents.cases;

import static java.util.stream.Collectors.groupingBy;
import static java.util.stream.Collectors.mapping;
import static java.util.stream.Collectors.toSet;

import brokerfromscratch.incidents.scene.Scene;
import brokerfromscratch.incidents.verdict.Stored;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;

/** The key is the ship, and one ship takes more readings than one consumer can handle. */
final class HotKey implements Incident {
    private static final int READINGS_OF_SIX_SECONDS = 300;

    @Override
    public void stage(Scene scene) throws Exception {
        scene.gateway().settings().set("key", "ship");
        scene.alarms().settings().set("instances", 6).set("max.poll.records", 10);
        scene.startBrokers();
        scene.createTopic();
        scene.runNormally();
        scene.alarms().takeForEachReading(Duration.ofMillis(50));       // 20 a second, and that ship takes more than 40
        scene.fleet().favourOneShip(90);
        scene.writeBacklog(700);
        scene.fleet().sail(50);
    }

    @Override
    public List<String> costs(Scene scene, List<Stored> readings) {
        var partitionsByContainer = readings.stream().sorted(Comparator.comparing(Stored::id).reversed())
            .limit(READINGS_OF_SIX_SECONDS).collect(groupingBy(Stored::container, mapping(Stored::partition, toSet())));
        return partitionsByContainer.values().stream().allMatch(partitions -> partitions.size() == 1) ? List.of()
            : List.of("The readings of one container go to several partitions, so an old one can overtake a new one.");
    }

    @Override
    public List<Repair> repairs() {
        return List.of(
            Repair.free("use the container as the key", scene -> {
                scene.gateway().settings().set("key", "container");
                scene.gateway().restart();
            }),
            new Repair("ignore the keys", "can overtake", scene -> {
                scene.gateway().settings().set("partitioner.ignore.keys", true);
                scene.gateway().restart();
            }));
    }
}
