package brokerfromscratch.lab.sites;

import brokerfromscratch.brokers.ApacheKafka;
import brokerfromscratch.brokers.TwoSites;
import brokerfromscratch.brokers.connect.ConnectJars;
import brokerfromscratch.lab.LabException;
import brokerfromscratch.lab.OperatingSystem;
import brokerfromscratch.lab.Repository;
import brokerfromscratch.lab.Terminal;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Function;

/** Runs two sites until Ctrl-C, and performs the orders of {@code lab site}. */
public record SitesRun(Repository repository, Path folder, Terminal terminal) {
    /** Returns the default data folder. */
    public static Path usualFolder(Repository repository) {
        return repository.root().resolve("target/sites");
    }

    /** Refuses a folder whose data was written by other brokers than these, before any file is replaced. */
    public void requireSameBrokers(int brokersPerSite, boolean westIsApache) {
        if (!Files.exists(folder.resolve("west/broker-1"))) {
            return;
        }
        var brokersBefore = Files.exists(folder.resolve("west/broker-2")) ? 3 : 1;
        var apacheBefore = ApacheKafka.hasUsed(folder.resolve("west/broker-1"));
        if (brokersBefore != brokersPerSite || apacheBefore != westIsApache) {
            throw new LabException(("the sites in %s were started with --brokers %d, and %s --apache. Nothing was changed. "
                + "Use the same options, or choose another folder with --data")
                .formatted(folder, brokersBefore, apacheBefore ? "with" : "without"));
        }
    }

    /** Never returns normally, because Ctrl-C ends this process. */
    public int run(List<Integer> ports, Function<Path, List<String>> east, Function<Path, List<String>> west)
            throws IOException, InterruptedException {
        ConnectJars.require();
        try (var control = new ControlPort(folder); var sites = new TwoSites(folder, ports, east, west)) {
            terminal.say("Starting two sites with MirrorMaker. Their data and logs are in %s.", repository.show(folder));
            sites.start();
            var orders = new SiteOrders(sites);
            terminal.say("%s", orders.status());
            terminal.say("ready: east %s west %s", sites.east().bootstrapServers(), sites.west().bootstrapServers());
            explain();
            control.serve(orders);
        }
        return 1;
    }

    private void explain() {
        var site = OperatingSystem.labCommand() + " site"
            + (folder.equals(usualFolder(repository)) ? "" : " --data " + OperatingSystem.typed(repository.show(folder)));
        terminal.say("East's topic readings appears in west as east.readings, and vice versa.");
        terminal.say("Ctrl-C stops everything. In another terminal, try: %s cut", site);
        terminal.say("All subcommands: %s", SiteOrders.EXAMPLES);
    }
}
