package brokerfromscratch.brokers;

import brokerfromscratch.brokers.connect.ConnectJars;
import brokerfromscratch.brokers.machine.Ports;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.function.Function;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Two clusters that Apache's MirrorMaker 2 copies into each other, over a link that can be delayed and cut.
 *
 * <pre>
 *          east                                     west
 *   readings ───────────────────══ link ══──▶ MirrorMaker ──▶ east.readings
 *   west.readings ◀── MirrorMaker ◀──══ link ══────────────── readings
 * </pre>
 *
 * <p>One thread at a time may use it. {@link #close} stops all processes, and so does the end of this JVM.
 */
public final class TwoSites implements AutoCloseable {
    private static final int BETWEEN_SITES = 1_000;
    private static final Duration LONGEST_ROUND_TRIP = Duration.ofMinutes(1);

    private final Site east;
    private final Site west;
    private final Thread atExit = new Thread(this::stop, "ending");
    private Duration roundTrip = Duration.ZERO;
    private boolean isCut;

    /** @param ports from {@link #ports}, which also decides how many brokers a site has */
    public TwoSites(Path folder, List<Integer> ports, Function<Path, List<String>> eastCommand,
            Function<Path, List<String>> westCommand) throws IOException {
        var half = ports.size() / 2;
        east = new Site("east", "west", folder.resolve("east"), ports.subList(0, half), eastCommand);
        west = new Site("west", "east", folder.resolve("west"), ports.subList(half, ports.size()), westCommand);
        east.configureMirrorMaker(west);
        west.configureMirrorMaker(east);
        Runtime.getRuntime().addShutdownHook(atExit);
    }

    /** Returns two sites with one broker each, on free ports. {@code command} starts a broker, as in {@link Broker}. */
    public static TwoSites in(Path folder, Function<Path, List<String>> command) throws IOException {
        return new TwoSites(folder, ports(0, 1), command, command);
    }

    /** Returns the ports of both sites. Clients reach east at {@code first}, and west 1,000 above it; 0 chooses free ports. */
    public static List<Integer> ports(int first, int brokersPerSite) throws IOException {
        if (first == 0) {
            return Ports.take(2 * brokersPerSite * Site.PORTS_PER_BROKER);
        }
        return IntStream.of(first, first + BETWEEN_SITES)
            .flatMap(site -> IntStream.rangeClosed(1, brokersPerSite).map(id -> BrokerCluster.port(site, id)))
            .flatMap(broker -> IntStream.range(broker, broker + Site.PORTS_PER_BROKER)).boxed().toList();
    }

    /** Starts both sites, and returns when records pass in both directions. MirrorMaker is downloaded at its first use. */
    public void start() throws IOException, InterruptedException {
        ConnectJars.require();
        startBrokers();
        for (var site : both()) {
            site.start();
        }
        for (var site : both()) {
            site.awaitHeartbeat();
        }
    }

    /** Starts the brokers only. This needs no download. */
    public void startBrokers() throws IOException {
        for (var site : both()) {
            site.cluster().start();
            site.cluster().awaitAllBrokers();
        }
    }

    public Site east() {
        return east;
    }

    public Site west() {
        return west;
    }

    public List<Site> both() {
        return List.of(east, west);
    }

    /** @throws IllegalArgumentException if there is no site with this name */
    public Site site(String name) {
        return both().stream().filter(site -> site.name().equals(name)).findFirst()
            .orElseThrow(() -> new IllegalArgumentException("the sites are called east and west, not '" + name + "'"));
    }

    /** Sets the time that a request and its response together spend on the link. This is the time that {@code ping} shows. */
    public void delay(Duration roundTrip) {
        if (roundTrip.isNegative() || roundTrip.compareTo(LONGEST_ROUND_TRIP) > 0) {
            throw new IllegalArgumentException("the round trip must be between 0 and %d ms, but was %d"
                .formatted(LONGEST_ROUND_TRIP.toMillis(), roundTrip.toMillis()));
        }
        this.roundTrip = roundTrip;
        links().forEach(link -> link.delay(roundTrip.dividedBy(2)));
    }

    /** Lets nothing pass between the sites until {@link #heal}. Clients still reach both. */
    public void cut() {
        isCut = true;
        links().forEach(Link::cut);
    }

    /** Ends a {@link #cut}. The delay stays. */
    public void heal() {
        isCut = false;
        links().forEach(Link::heal);
    }

    /** Returns the state of the link in words. */
    public String describeLink() {
        return (isCut ? "cut" : "open") + (roundTrip.isZero() ? "" : ", a round trip takes " + roundTrip.toMillis() + " ms");
    }

    @Override
    public void close() {
        stop();
        try {
            Runtime.getRuntime().removeShutdownHook(atExit);
        } catch (IllegalStateException jvmIsEnding) {
            // the hook finds nothing to stop
        }
    }

    /** MirrorMaker is killed, because its clean stop waits for the brokers, which Ctrl-C stops at the same time. */
    private void stop() {
        both().forEach(site -> site.mirrorMaker().close());
        BrokerCleanup.stop(both().stream().flatMap(site -> site.brokers().stream()).toList());
        links().forEach(Link::close);
    }

    private Stream<Link> links() {
        return both().stream().flatMap(site -> site.cluster().links(Listener.REMOTE).stream());
    }
}
