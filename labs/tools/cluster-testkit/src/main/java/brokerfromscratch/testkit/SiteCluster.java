package brokerfromscratch.testkit;

import brokerfromscratch.brokers.Site;
import brokerfromscratch.brokers.TwoSites;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;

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
        return site.cluster().brokerIds();
    }

    @Override
    public Path dataOf(int brokerId) {
        return site.cluster().dataOf(brokerId);
    }

    @Override
    public void kill(int brokerId) {
        site.cluster().kill(brokerId);
    }

    @Override
    public void stop(int brokerId) {
        site.cluster().stop(brokerId);
    }

    @Override
    public void restart(int brokerId) {
        site.cluster().restart(brokerId);
    }

    @Override
    public void close() {
    }
}
