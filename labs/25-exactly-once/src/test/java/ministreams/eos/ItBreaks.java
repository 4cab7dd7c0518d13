package ministreams.eos;

import brokerfromscratch.testkit.Clients;
import brokerfromscratch.testkit.InJvmCluster;
import java.util.Map;
import ministreams.Engine;
import ministreams.eos.FaultyConnection.Point;

/** {@code lab break 25}: the engine of lab 24 fails between its results and its offsets. */
final class ItBreaks {
    private ItBreaks() {}

    public static void main(String[] arguments) throws Exception {
        try (var cluster = InJvmCluster.start(Map.of("group.initial.rebalance.delay.ms", "0"));
                var clients = Clients.of(cluster); var meters = new Meters(cluster, clients, 1)) {
            meters.send("fishery", 120);
            System.out.println("One reading arrives: the fishery has used 120 watt-hours.");
            var connection = FaultyConnection.timingOut(Point.AFTER_FLUSH, cluster.bootstrapServers());
            meters.processAll(() -> Engine.atLeastOnce(EnergyTotals.topology(), connection));
            System.out.println("The engine stores the total, and fails before it commits the offset.");
            System.out.println("A new engine continues. The output topic has:");
            meters.topics.texts(EnergyTotals.OUTPUT).lines().forEach(line -> System.out.println("  " + line));
        }
    }
}
