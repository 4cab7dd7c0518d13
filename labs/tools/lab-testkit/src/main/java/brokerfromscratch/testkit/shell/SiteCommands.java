package brokerfromscratch.testkit.shell;

import brokerfromscratch.brokers.Site;
import brokerfromscratch.brokers.TwoSites;
import brokerfromscratch.testkit.SiteCluster;
import brokerfromscratch.testkit.TemporaryFolders;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;

/** Commands for JShell to try two sites with MirrorMaker. The commands of {@link ShellCommands} use one of them at a time. */
public final class SiteCommands {
    private static final Duration MIRROR_TIMEOUT = Duration.ofMinutes(2);

    private static TwoSites sites;                        // null until the first sites()
    private static Path folder;

    static {
        Runtime.getRuntime().addShutdownHook(new Thread(SiteCommands::closeSites, "close the sites"));
    }

    private SiteCommands() {}

    /** Starts the sites east and west, and chooses east. The previous sites and their data are deleted. */
    public static void sites() throws IOException, InterruptedException {
        Needs.SITES.check();
        ShellCommands.close();
        closeSites();
        folder = Files.createTempDirectory("sites-");
        sites = SiteCluster.twoSitesIn(folder);
        sites.start();
        sites.both().forEach(SiteCommands::printAddress);
        site("east");
    }

    /** Returns the sites, for everything without a command of its own. */
    public static TwoSites twoSites() {
        Needs.SITES.check();
        if (sites == null) {
            throw new Refusal("there are no sites yet. Start them: sites()");
        }
        return sites;
    }

    /** Chooses the site that {@code produce}, {@code consume} and {@code clients} use. The previous clients are closed. */
    public static void site(String name) {
        Command.runToEnd(() -> {
            ShellCommands.use(new SiteCluster(twoSites().site(name)));
            System.out.printf("the commands use %s%n", name);
        });
    }

    /** Waits until a topic of the chosen site has at least {@code count} records, and prints all its records. */
    public static void awaitRecords(String topic, int count) {
        Command.run(Needs.CONSUME, () -> {
            ClusterView.rejectMetadataLog(topic);
            var what = Screen.count(count, "record") + " in " + topic;
            if (!Wait.upTo(MIRROR_TIMEOUT, () -> Wait.unless(TopicReader.read(topic).size() >= count, what))) {
                throw new IllegalStateException("there are not " + what);
            }
            ShellCommands.consume(topic);
        });
    }

    public static void delayLink(int roundTripMs) {
        twoSites().delay(Duration.ofMillis(roundTripMs));
        printLink();
    }

    public static void cutLink() {
        twoSites().cut();
        printLink();
    }

    public static void healLink() {
        twoSites().heal();
        printLink();
    }

    /** Ends the broker and the MirrorMaker of a site, as with SIGKILL. */
    public static void killSite(String name) throws InterruptedException {
        Command.runToEnd(() -> {
            twoSites().site(name).kill();
            System.out.printf("%s is gone%n", name);
        });
    }

    /** Starts a site again on what it left on its disk. */
    public static void startSite(String name) throws IOException {
        Command.runToEnd(() -> {
            var site = twoSites().site(name);
            site.start();
            printAddress(site);
        });
    }

    private static void printAddress(Site site) {
        System.out.printf("%s serves at %s%n", site.name(), site.bootstrapServers());
    }

    private static void printLink() {
        System.out.printf("the link is %s%n", sites.describeLink());
    }

    /** Stops the sites and deletes their data. On Windows, JShell ends too abruptly to do this by itself. */
    public static void closeSites() {
        if (sites != null) {
            sites.close();
            TemporaryFolders.delete(folder);
            sites = null;
        }
    }
}
