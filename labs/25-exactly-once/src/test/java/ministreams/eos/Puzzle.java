package ministreams.eos;

import brokerfromscratch.testkit.Clients;
import brokerfromscratch.testkit.Cluster;
import brokerfromscratch.testkit.InJvmCluster;
import java.util.Map;
import ministreams.eos.FaultyConnection.Point;

/** {@code lab diagnose 25}: shows the totals after two failures. The program has a bug then. */
final class Puzzle {
    private Puzzle() {}

    public static void main(String[] arguments) throws Exception {
        try (var cluster = InJvmCluster.start(Map.of("group.initial.rebalance.delay.ms", "0"));
                var clients = Clients.of(cluster); var meters = new Meters(cluster, clients, 1)) {
            run(cluster, meters, 100, Point.AFTER_COMMIT);
            run(cluster, meters, 20, Point.AFTER_CHANGELOG);
        }
    }

    private static void run(Cluster cluster, Meters meters, long wattHours, Point point) {
        System.out.println("The fishery uses " + wattHours + " watt-hours. The turn that adds them fails " + point.inWords + ".");
        meters.send("fishery", wattHours);
        var connection = FaultyConnection.timingOut(point, cluster.bootstrapServers());
        meters.processAll(() -> EnergyTotals.engine(connection));
        EnergyTotals.engine(connection).close();            // ends a transaction that the bug may have left open
        System.out.println("  changelog, read_uncommitted   " + meters.topics.uncommittedTexts("energy-sums-changelog").lines());
        System.out.println("  changelog, read_committed     " + meters.topics.texts("energy-sums-changelog").lines());
        System.out.println("  output, read_committed        " + meters.topics.texts(EnergyTotals.OUTPUT).lines());
    }
}
