package brokerfromscratch.incidents.cases;

import brokerfromscratch.incidents.scene.BrokerService;
import brokerfromscratch.incidents.scene.Scene;
import brokerfromscratch.incidents.scene.SettingsFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;

/** After a reboot, the second volume of a broker is at another path, and it has the only replica of a partition. */
final class MissingVolume implements Incident {
    private static final String USUAL_PLACE = "volume-2";
    private static final String OTHER_PLACE = "mnt/sdb1";

    @Override
    public void stage(Scene scene) throws Exception {
        for (var broker : scene.brokers()) {
            useVolume(broker, USUAL_PLACE);
        }
        scene.startBrokers();
        scene.createTopic(List.of(List.of(1), List.of(2), List.of(3)));
        scene.runNormally();
        var broker = scene.broker(scene.names().broker());
        broker.stop();
        Files.createDirectories(otherPlace(broker).getParent());
        Files.move(broker.folder().resolve(USUAL_PLACE), otherPlace(broker));
        Files.createDirectory(broker.folder().resolve(USUAL_PLACE));       // a mount point without its disk
        broker.start();
        scene.fleet().addPast(600, Duration.ofMinutes(20), Duration.ZERO);
        scene.fleet().sail(20);
    }

    @Override
    public List<Repair> repairs() {
        return List.of(
            Repair.free("tell the broker where the volume is", scene -> {
                var broker = scene.broker(scene.names().broker());
                useVolume(broker, OTHER_PLACE);
                broker.restart();
            }),
            new Repair("give the volume up", "The cluster has lost", scene -> {
                var broker = scene.broker(scene.names().broker());
                var id = new SettingsFile(otherPlace(broker).resolve("meta.properties")).read().get("directory.id");
                broker.settings().set("lost.directory.ids", id);
                broker.restart();
            }));
    }

    private static void useVolume(BrokerService broker, String place) throws IOException {
        broker.settings().set("log.dirs", broker.folder().resolve("data") + "," + broker.folder().resolve(place));
    }

    private static Path otherPlace(BrokerService broker) {
        return broker.folder().resolve(OTHER_PLACE);
    }
}
