package workbook.twosites;

import static brokerfromscratch.testkit.twosites.SitesByHand.names;
import static brokerfromscratch.testkit.twosites.SitesByHand.reading;

import brokerfromscratch.testkit.twosites.SitesByHand;
import java.util.List;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/** {@code lab diagnose 29}: shows what gateway, fail-over and monitor do when east is lost. One of them has a bug then. */
final class Puzzle {
    private Puzzle() {}

    public static void main(String[] arguments) {
        gateway();
        failover();
        monitor();
    }

    private static void row(String what, Object seen) {
        System.out.printf("  %-44s %s%n", what, seen);
    }

    private static void gateway() {
        System.out.println("Gateway, with a patience of 30 s. The mirror copies b1, and then east is lost");
        var both = new SitesByHand();
        var gateway = new Gateway(both.east, both.west, 30_000);
        Stream.of("a1", "b1", "a2").map(SitesByHand::reading).forEach(gateway::add);
        LongStream.of(0, 20, 40, 60, 80).forEach(second -> {
            if (second == 20) {
                both.east.mirror(1, 1);
                both.east.fail();
                gateway.add(reading("b2"));
            }
            both.sends.clear();
            gateway.upload(1_000 * second);
            row("second " + second + ", sends", both.sends.isEmpty() ? "nothing" : both.sends.get(0));
        });
        row("west has", names(both.west.readings()).stream().sorted().toList());
    }

    private static void failover() {
        System.out.printf("%nFailover: the monitor has read a1 to a4 at east%n");
        var both = new SitesByHand();
        for (int number = 1; number <= 7; number++) {
            both.east.write("a" + number);
            both.east.marker(0);
            both.east.mirror(0, 1);
            if (number % 4 == 2) {
                both.east.sync(0);
            }
        }
        both.east.read(Reading.TOPIC, 0, 4);
        var copy = both.west.partitions().get(0);
        var consumer = both.west.consumer();
        new Failover("east", "west", both.east.offsets(), both.syncs).resume(consumer, List.of(copy));
        row("at west, it reads", names(both.west.records(copy).tailMap(consumer.position(copy)).values()));
    }

    private static void monitor() {
        System.out.printf("%nMonitor: a1 a2 a5 a2 a4 a5 a3 arrive%n");
        var monitor = new Monitor();
        Stream.of("a1", "a2", "a5", "a2", "a4", "a5", "a3").map(SitesByHand::reading).forEach(monitor::add);
        row("the count of a", monitor.count("a"));
        row("its latest reading", monitor.latest("a").map(SitesByHand::name).orElse("none"));
    }
}
