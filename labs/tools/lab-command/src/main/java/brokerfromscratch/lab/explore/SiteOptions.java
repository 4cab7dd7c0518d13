package brokerfromscratch.lab.explore;

import brokerfromscratch.brokers.ApacheKafka;
import brokerfromscratch.brokers.TwoSites;
import brokerfromscratch.lab.WrongUse;
import brokerfromscratch.lab.sites.SitesRun;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Function;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** The options of {@code lab run} that choose two sites. */
final class SiteOptions {
    @Option(names = "--sites", paramLabel = "N",
        description = "The number of sites: 1 (default) or 2. With 2, Apache's MirrorMaker 2 copies data both ways between the "
            + "clusters east (port P) and west (P+1000). MirrorMaker is downloaded on first use. Each broker uses the next "
            + "three ports, too. The default for --data is then target/sites.")
    private int sites = 1;

    @Option(names = "--apache", description = "With --sites 2: run Apache Kafka as the west site.")
    private boolean apache;

    @Mixin
    private WhichKafka kafka = new WhichKafka();

    boolean areTwo() {
        return sites == 2;
    }

    boolean haveApache() {
        return apache;
    }

    void check(ZooKeeperOptions coordination) {
        if (sites != 1 && sites != 2) {
            throw new WrongUse("--sites must be 1 or 2, but was " + sites);
        }
        if (apache && !areTwo()) {
            throw new WrongUse("--apache needs --sites 2");
        }
        if (areTwo() && coordination.isZooKeeper()) {
            throw new WrongUse("--sites 2 doesn't work with --coordination zookeeper; choose one of them");
        }
    }

    /** Runs two sites until they are stopped. {@code ours} starts a broker of ours, and has the overrides already. */
    int run(SitesRun run, int port, int brokersPerSite, Function<Path, List<String>> ours, OverrideOption overrides)
            throws IOException, InterruptedException {
        run.requireSameBrokers(brokersPerSite, apache);
        var west = apache ? overrides.addedTo(ApacheKafka.of(kafka.libs(run.repository(), run.terminal()).classPath())) : ours;
        return run.run(TwoSites.ports(port, brokersPerSite), ours, west);
    }
}
