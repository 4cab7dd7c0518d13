package brokerfromscratch.checks.admin;

import brokerfromscratch.testkit.Clients;
import brokerfromscratch.testkit.ClusterKind;
import brokerfromscratch.testkit.zookeeper.TemporaryZooKeeper;
import java.util.Map;
import minibroker.simulator.SeededRuns;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("long")
@DisplayName("Three brokers with ZooKeeper")
class ZooKeeperAdminModelCheck {
    private static final Map<String, String> SETTINGS =
            Map.of("auto.leader.rebalance.enable", "false", "min.insync.replicas", "1");

    @Test
    @DisplayName("answer random requests of Java's Admin as a single copy of the metadata would")
    void followsTheModel() throws Exception {
        try (var cluster = ClusterKind.THREE_IN_JVM.plan().withZooKeeper(TemporaryZooKeeper.newPlace()).with(SETTINGS).start();
                var clients = Clients.of(cluster)) {
            var session = new StockAdminSession(clients, cluster.bootstrapServers(), false);

            SeededRuns.of("labs/tools/broker-checks", ZooKeeperAdminModelCheck.class).check(1, session::check);
        }
    }
}
