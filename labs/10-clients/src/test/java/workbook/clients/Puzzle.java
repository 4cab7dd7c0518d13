package workbook.clients;

import java.sql.SQLException;
import java.util.ArrayList;

/** {@code lab diagnose 10}: shows what the gateway, the monitor and the totals do when something fails. One has a bug then. */
final class Puzzle {
    private Puzzle() {}

    public static void main(String[] arguments) throws Exception {
        System.out.println("The containers a, b and c have four readings each: a1 to c4.");
        gateway();
        monitors();
        totals();
    }

    private static void row(String what, Object seen) {
        System.out.printf("  %-40s %s%n", what, seen);
    }

    private static void gateway() throws InterruptedException {
        System.out.printf("%nGateway: what the broker stores%n");
        var gateway = new Gateway();
        SmallTopic.ALL.forEach(name -> gateway.add(SmallTopic.reading(name)));
        var first = new ScriptedProducer(SmallTopic.reading("b3"), SmallTopic.reading("b4"));
        gateway.upload(first);
        row("an upload with a bad connection", SmallTopic.names(first.readings()));
        var second = new ScriptedProducer();
        gateway.upload(second);
        row("the next upload", SmallTopic.names(second.readings()));
    }

    private static void monitors() {
        System.out.printf("%nMonitor: what is processed%n");
        var topic = new SmallTopic();
        row("atMostOnce, until a crash", topic.crashAfter("b1", Monitor::atMostOnce));
        row("  the next monitor", topic.run(Monitor::atMostOnce));
        topic = new SmallTopic();
        row("atLeastOnce, until a crash", topic.crashAfter("b1", Monitor::atLeastOnce));
        row("  the next monitor", topic.run(Monitor::atLeastOnce));
        row("atLeastOnce, the work throws once", new SmallTopic().failAt("b1", 1, new ArrayList<>()));
    }

    private static void totals() throws SQLException {
        System.out.printf("%nTotals: what the database has%n");
        try (var database = new SmallDatabase()) {
            var slowPoll = new SmallTopic().consumer().poll(Monitor.POLL);
            pollOnce(database);
            row("one consumer is slow, another takes over", database.totals());
            new Totals(database.connect()).store(slowPoll);
            pollOnce(database);
            pollOnce(database);
            row("both have finished", database.totals());
        }
    }

    private static void pollOnce(SmallDatabase database) throws SQLException {
        var consumer = new SmallTopic().consumer();
        var totals = new Totals(database.connect());
        totals.resume(consumer, SmallTopic.PARTITIONS);
        totals.store(consumer.poll(Monitor.POLL));
    }
}
