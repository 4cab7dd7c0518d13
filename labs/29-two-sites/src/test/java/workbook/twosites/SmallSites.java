package workbook.twosites;

import brokerfromscratch.testkit.Clients;
import brokerfromscratch.testkit.InJvmCluster;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** Two brokers in this JVM, each with a {@link SmallMirror} to the other. They need no download, and start in a second. */
final class SmallSites implements Sites, AutoCloseable {
    private final InJvmCluster east = InJvmCluster.start(Map.of());
    private final InJvmCluster west = InJvmCluster.start(Map.of());
    private final Clients atEast = Clients.of(east);
    private final Clients atWest = Clients.of(west);
    private final List<OffsetSync> syncs = new ArrayList<>();
    private final List<SmallMirror> mirrors = new ArrayList<>();
    private boolean isLinked = true;

    /** Creates the topics and the mirrors. */
    void start(int partitions) throws Exception {
        atEast.createTopic(Reading.TOPIC, partitions);
        atWest.createTopic(Reading.TOPIC, partitions);
        mirrors.add(new SmallMirror("east", atEast, atWest, syncs));
        mirrors.add(new SmallMirror("west", atWest, atEast, syncs));
    }

    @Override
    public String address(String site) {
        return (site.equals("east") ? east : west).bootstrapServers();
    }

    @Override
    public void work() throws Exception {
        if (isLinked) {
            for (var mirror : mirrors) {
                mirror.copy();
            }
        }
    }

    @Override
    public List<OffsetSync> syncs() {
        return List.copyOf(syncs);
    }

    @Override
    public void cutLink() {
        isLinked = false;
    }

    @Override
    public void killEast() {
        isLinked = false;
        east.brokerIds().forEach(east::kill);
    }

    @Override
    public void bringBackEast() {
        east.brokerIds().forEach(east::restart);
        isLinked = true;
    }

    @Override
    public void close() {
        atEast.close();
        atWest.close();
        east.close();
        west.close();
    }
}
