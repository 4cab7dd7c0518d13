package brokerfromscratch.checks.admin;

import brokerfromscratch.testkit.Clients;
import brokerfromscratch.testkit.Cluster;
import brokerfromscratch.testkit.ClusterKind;
import brokerfromscratch.testkit.ClusterTest;
import brokerfromscratch.testkit.PublicProtocol;
import minibroker.simulator.SeededRuns;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@ClusterTest(on = ClusterKind.THREE_PROCESSES, settings = {
    "authorizer.class.name=org.apache.kafka.metadata.authorizer.StandardAuthorizer", "allow.everyone.if.no.acl.found=true",
    "super.users=User:node", "listener.security.protocol.map=PLAINTEXT:PLAINTEXT,CONTROLLER:SASL_PLAINTEXT",
    "sasl.enabled.mechanisms=PLAIN", "sasl.mechanism.controller.protocol=PLAIN",
    "listener.name.controller.plain.sasl.jaas.config=" + AdminStep.LOGIN_OF_NODES,
    "auto.leader.rebalance.enable=false", "min.insync.replicas=1", "broker.session.timeout.ms=30000"})
@PublicProtocol
@Tag("long")
@DisplayName("Three brokers with a quorum")
class StockAdminModelCheck {
    @Test
    @DisplayName("answer random requests of Java's Admin as a single copy of the metadata would")
    void followsTheModel(Cluster cluster, Clients clients) throws Exception {
        var session = new StockAdminSession(clients, cluster.bootstrapServers(), true);

        SeededRuns.of("labs/tools/broker-checks", StockAdminModelCheck.class).check(1, session::check);
    }
}
