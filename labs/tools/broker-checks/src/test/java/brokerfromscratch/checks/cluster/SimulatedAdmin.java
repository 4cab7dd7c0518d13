package brokerfromscratch.checks.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import brokerfromscratch.checks.admin.AdminStep;
import brokerfromscratch.checks.admin.AdminStep.Answer;
import brokerfromscratch.checks.admin.Facts;
import brokerfromscratch.checks.admin.Facts.Fact;
import brokerfromscratch.testkit.SimClient;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import minibroker.metadata.MetadataImage;
import minibroker.security.Acls;
import minibroker.security.Quotas;
import minibroker.security.ScramUsers;
import minibroker.simulator.SeededRuns.Run;
import org.apache.kafka.common.acl.AclPermissionType;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.AbstractResponse;

/** An idle cluster with the topics and ACLs that an {@link AdminStep} expects, and a client for each of its brokers. */
final class SimulatedAdmin {
    private static final int TIMEOUT_MS = 5_000;
    private static final int PATIENCE_MS = 60_000;

    final SimulatedCluster cluster;
    private final Map<Integer, SimClient> clients = new TreeMap<>();
    private ClusterNode asked;                                 // the broker of the last request
    private boolean sawNoneInSync;

    SimulatedAdmin(Run run) {
        cluster = new SimulatedCluster(run.simulation(), run.random(), 1, node -> {
            node.set("authorizer.class.name", "org.apache.kafka.metadata.authorizer.StandardAuthorizer");
            node.set("allow.everyone.if.no.acl.found", "true");
            node.set("super.users", "User:node");
            node.set("listener.security.protocol.map", "PLAINTEXT:PLAINTEXT,CONTROLLER:SASL_PLAINTEXT");
            node.set("sasl.enabled.mechanisms", "PLAIN");
            node.set("sasl.mechanism.controller.protocol", "PLAIN");
            node.set("listener.name.controller.plain.sasl.jaas.config", AdminStep.LOGIN_OF_NODES);
            node.set("auto.leader.rebalance.enable", "false");
            node.set("min.insync.replicas", "1");
        });
        cluster.endLoad();
        assertThat(cluster.simulation.runUntil(cluster::isInSync, PATIENCE_MS)).as("the cluster starts").isTrue();
        cluster.endCommits();
        cluster.nodes.forEach(node ->
                clients.put(node.id, new SimClient(cluster.clients.env(), cluster.clients.loop(), node.address())));
        arrange(AdminMessages.creation(AdminStep.PERMISSIONS));
        arrange(AdminMessages.creation(AdminStep.ELECTING, List.of(1, 2, 3)));
        arrange(AdminMessages.creation(AdminStep.MOVING, List.of(1, 2)));
        arrange(MoveRequests.throttle(AdminStep.MOVING, "follower", "0:3", 0));
        cluster.simulation.runFor(1_000);
        cluster.simulation.observe(() -> sawNoneInSync |= asked.isReady() && hasNoneInSync(asked.broker().image()));
    }

    private static boolean hasNoneInSync(MetadataImage image) {
        return image.topic(AdminStep.MOVING).filter(topic -> topic.partitions().get(0).isr().isEmpty()).isPresent();
    }

    /**
     * Returns true if the moving topic has had no in-sync replica at any time since the last request was sent. This uses the
     * metadata of the broker that received the request.
     */
    boolean sawNoneInSync() {
        return sawNoneInSync;
    }

    private void arrange(ApiMessage request) {
        assertThat(ask(cluster.nodes.get(0), request)).as("the answer to %s", request).isEqualTo(Answer.of(Errors.NONE));
    }

    /** Sends a request once, and waits. No response counts as a timeout. */
    Answer ask(ClusterNode broker, ApiMessage request) {
        return response(broker, request, TIMEOUT_MS).map(AdminMessages::answer).orElse(Answer.of(Errors.REQUEST_TIMED_OUT));
    }

    Optional<AbstractResponse> response(ClusterNode broker, ApiMessage request, int timeoutMs) {
        asked = broker;
        sawNoneInSync = false;
        var client = clients.get(broker.id).waitingAtMost(timeoutMs);
        var api = ApiKeys.forId(request.apiKey());
        var responses = new ArrayList<Optional<AbstractResponse>>();
        cluster.clients.loop().submit(() -> client.ask(api, api.latestVersion(false), request, responses::add));
        cluster.simulation.runUntil(() -> !responses.isEmpty(), PATIENCE_MS);
        return responses.get(0);
    }

    /** Returns the state of a subject in a broker's image. */
    static Facts facts(MetadataImage image, String subject) {
        var partitions = image.topic(subject).map(topic -> topic.partitions()).orElse(null);
        return switch (subject) {
            case AdminStep.CLUSTER -> denial(image, subject)
                    .with(Fact.USER, ScramUsers.in(image).byMechanism().values().stream().mapToInt(Map::size).sum())
                    .with(Fact.QUOTA, Quotas.in(image).rates().values().stream()
                            .mapToInt(rates -> rates.get(AdminStep.QUOTA).intValue()).sum());
            case AdminStep.MOVING -> Facts.NONE.with(Fact.MOVING, partitions.get(0).replicas().contains(3) ? 1 : 0);
            case AdminStep.ELECTING -> Facts.NONE.with(Fact.PREFERRED, partitions.get(0).replicas().get(0))
                    .with(Fact.LEADER, partitions.get(0).leader());
            default -> denial(image, subject)
                    .with(Fact.PARTITIONS, partitions == null ? 0 : partitions.size())
                    .with(Fact.RETENTION, (int) (Long.parseLong(image.topicConfig(subject).getOrDefault("retention.ms", "0"))
                            / AdminStep.RETENTION_UNIT_MS));
        };
    }

    private static Facts denial(MetadataImage image, String subject) {
        var isDenied = Acls.in(image).all().stream()
                .anyMatch(acl -> acl.name().equals(subject) && acl.permission() == AclPermissionType.DENY);
        return Facts.NONE.with(Fact.DENIED, isDenied ? 1 : 0);
    }
}
