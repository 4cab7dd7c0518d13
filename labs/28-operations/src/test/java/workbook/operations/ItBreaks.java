package workbook.operations;

import brokerfromscratch.testkit.Clients;
import brokerfromscratch.testkit.ThreeBrokerCluster;
import java.util.Locale;
import java.util.Map;

/** {@code lab break 28}: an estimate that sounds right, and what the brokers really need. */
final class ItBreaks {
    private ItBreaks() {}

    public static void main(String[] arguments) throws Exception {
        // tag::naive[]
        var bytesPerSecond = 10 * 200;                   // ten readings a second, of 200 bytes each
        var network = bytesPerSecond;                    // what comes in goes out again
        var disk = bytesPerSecond * 3_600 / 3;           // we keep one hour, and three brokers share it
        // end::naive[]
        System.out.println("Two hours of readings go to three brokers. Two groups read them.");
        // On a busy machine, a broker under this load can fall behind for a moment, and the others would warn of that.
        System.setProperty("org.slf4j.simpleLogger.log.minibroker", "error");
        var setting = SmallFleet.FAST_RETENTION.split("=");
        try (var cluster = ThreeBrokerCluster.startHere(Map.of(setting[0], setting[1])); var clients = Clients.of(cluster)) {
            var fleet = new SmallFleet(cluster, clients);
            System.out.println("                           estimated   measured");
            row("kB/s sent by the brokers", network / 1e3, fleet.bytesOutPerSecond() / 1e3);
            row("MB on the fullest broker", disk / 1e6, fleet.diskBytesOfFullestBroker() / 1e6);
        }
    }

    private static void row(String what, double estimated, double measured) {
        System.out.printf(Locale.ROOT, "  %s %9.1f %10.1f%n", what, estimated, measured);
    }
}
