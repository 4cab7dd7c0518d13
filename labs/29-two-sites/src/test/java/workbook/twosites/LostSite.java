package workbook.twosites;

import static brokerfromscratch.testkit.check.Expect.expect;

import brokerfromscratch.testkit.Clients;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.stream.IntStream;

/** The moment: one ship sends to east, and one to west. East is lost while its mirror is behind, and then it comes back. */
final class LostSite implements AutoCloseable {
    private static final int CONTAINERS = 10;               // those with an even number are on the ship that begins with east
    private static final int READINGS_PER_SECOND = 500;
    private static final long PATIENCE_MS = 1_000;
    private static final long LONGEST_PHASE_MS = 180_000;

    private final Sites sites;
    private final Clients atEast;
    private final Clients atWest;
    private final KafkaUplink east;
    private final KafkaUplink west;
    private final List<Gateway> ships;
    private final MovingMonitor monitor = new MovingMonitor();
    private final List<Reading> made = new ArrayList<>();
    private final long createdNanos = System.nanoTime();
    private long sensorsBeganMs = -1;                       // -1 while they are switched off

    LostSite(Sites sites) {
        this.sites = sites;
        atEast = Clients.of(sites.address("east"));
        atWest = Clients.of(sites.address("west"));
        east = new KafkaUplink(atEast, "west");
        west = new KafkaUplink(atWest, "east");
        ships = List.of(new Gateway(east, west, PATIENCE_MS), new Gateway(west, east, PATIENCE_MS));
    }

    void play() throws Exception {
        begin();
        loseEast();
        comeBack();
        judge();
    }

    private void begin() throws Exception {
        IntStream.range(0, CONTAINERS).forEach(container -> measure());
        until("the first readings are at both sites", this::areAllCopied);
        monitor.move("west", "east", atEast, List.of());
        sensorsBeganMs = nowMs();
        say("Two ships send %d readings a second, one to east and one to west. The monitor runs at east.", READINGS_PER_SECOND);
        until("the monitor has counted 1000 readings", () -> monitor.counted() >= 1_000);
    }

    private void loseEast() throws Exception {
        sites.cutLink();
        var atCut = made.size();
        until("the sensors have measured for a second", () -> made.size() >= atCut + READINGS_PER_SECOND);
        var lostAtMs = nowMs();
        sites.killEast();
        say("The link between the sites is cut. A second later, east is lost.");
        var firstAfterLoss = made.size() + made.size() % 2;
        var before = monitor.offsetsOf(Reading.TOPIC);
        monitor.move("east", "west", atWest, sites.syncs());
        say("  The monitor was at %s in readings. It continues at %s in east.readings.", before,
            monitor.offsetsOf(Reading.copyFrom("east")));
        until("the ship of east sends to west",
            () -> made.size() > firstAfterLoss && west.acknowledged().contains(made.get(firstAfterLoss)));
        say("  The ship of east could not write for %.1f s.", (nowMs() - lostAtMs) / 1e3);
        var soFar = List.copyOf(made);
        until("west has all readings without east",
            () -> soFar.stream().allMatch(west::has) && monitor.counted() >= soFar.size());
        var stranded = east.acknowledged().stream().filter(reading -> !west.copied().contains(reading)).toList();
        say("  East had acknowledged %d readings that the mirror had not copied. The gateway has sent %d of them again.",
            stranded.size(), stranded.stream().filter(west.acknowledged()::contains).count());
    }

    private void comeBack() throws Exception {
        sites.bringBackEast();
        say("East comes back, and the mirror catches up in both directions. Then the monitor returns to east.");
        var soFar = List.copyOf(made);
        until("east has caught up", () -> soFar.stream().allMatch(east::has));
        sensorsBeganMs = -1;
        until("the mirror has copied everything", () -> areAllCopied() && monitor.isAtEnd());
        monitor.move("west", "east", atEast, sites.syncs());
        until("the monitor has read everything", monitor::isAtEnd);
        until("the gateways have forgotten everything", () -> ships.stream().allMatch(ship -> ship.kept().isEmpty()));
    }

    private void judge() {
        var lost = made.stream().filter(reading -> !east.has(reading) || !west.has(reading)).count();
        say("  readings measured          %d", made.size());
        say("  lost                       %d", lost);
        say("  stored twice at west       %d", west.records() - made.size());
        say("  read again by the monitor  %d", monitor.records() - monitor.counted());
        say("  counted by the monitor     %d", monitor.counted());
        expect("the readings that the monitor took for new", monitor.counted()).toBe((long) made.size(), "Each is new once.");
        expect("the sum of its counts", IntStream.range(0, CONTAINERS).mapToLong(i -> monitor.count("container-" + i)).sum())
            .toBe((long) made.size(), "Each reading counts once.");
    }

    private boolean areAllCopied() {
        return made.stream().allMatch(reading -> east.has(reading) && west.has(reading))
            && west.copied().containsAll(east.acknowledged()) && east.copied().containsAll(west.acknowledged());
    }

    /** Lets sensors, ships, mirror and monitor take turns. */
    private void until(String goal, BooleanSupplier isReached) throws Exception {
        var beganMs = nowMs();
        while (!isReached.getAsBoolean()) {
            expect("whether " + goal, nowMs() - beganMs < LONGEST_PHASE_MS).toBe(true, "This has not happened in three minutes.");
            while (sensorsBeganMs >= 0 && made.size() < (nowMs() - sensorsBeganMs) * READINGS_PER_SECOND / 1_000) {
                measure();
            }
            ships.forEach(ship -> ship.upload(nowMs()));
            sites.work();
            east.poll();
            west.poll();
            monitor.poll();
        }
    }

    private void measure() {
        var reading = new Reading("container-" + made.size() % CONTAINERS, made.size() / CONTAINERS, -18);
        ships.get(made.size() % 2).add(reading);
        made.add(reading);
    }

    private long nowMs() {
        return TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - createdNanos);
    }

    private static void say(String format, Object... values) {
        System.out.println(String.format(Locale.ROOT, format, values));
    }

    @Override
    public void close() {
        atEast.close();
        atWest.close();
    }
}
