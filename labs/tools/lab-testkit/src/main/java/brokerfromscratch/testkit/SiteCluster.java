package brokerfromscratch.testkit;

import brokerfromscratch.brokers.Site;
import brokerfromscratch.brokers.TwoSites;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.IntStream;

/** The brokers of one of two sites. Closing it stops nothing, because the processes belong to the {@link TwoSites}. */
public record SiteCluster(Site site) implements Cluster {
    /** Returns two sites whose brokers are started as in {@link ProcessCluster}. */
    public static TwoSites twoSitesIn(Path folder) throws IOException {
        return TwoSites.in(folder, ProcessCluster.command(false));
    }

    @Override
    public String bootstrapServers() {
        return site.bootstrapServers();
    }

    @Override
    public List<Integer> brokerIds() {
        return IntStream.rangeClosed(1, site.brokers().size()).boxed().toList();
    }

    @Override
    public Path dataOf(int brokerId) {
        return site.brokers().get(brokerId - 1).data();
    }

    @Override
    public void kill(int brokerId) {
        process(brokerId).kill();
    }

    @Override
    public void stop(int brokerId) {
        process(brokerId).stop();
    }

    @Override
    public void restart(int brokerId) {
        var process = process(brokerId);
        if (process.isAlive()) {
            process.stop();
        }
        process.launch();
        process.awaitReady();
    }

    private BrokerProcess process(int brokerId) {
        return new BrokerProcess(site.brokers().get(brokerId - 1));
    }

    @Override
    public void close() {
    }
}
