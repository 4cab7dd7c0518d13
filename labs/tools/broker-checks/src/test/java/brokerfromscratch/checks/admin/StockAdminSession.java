package brokerfromscratch.checks.admin;

import static org.assertj.core.api.Assertions.assertThat;

import brokerfromscratch.checks.admin.AdminStep.Kind;
import brokerfromscratch.testkit.Clients;
import brokerfromscratch.testkit.Patience;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import minibroker.simulator.SeededRuns.Run;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.config.ConfigResource;

/** Sends random admin requests to the brokers 1, 2 and 3 of a new cluster, and compares the results with the model. */
final class StockAdminSession {
    private static final int ROUNDS = 10;
    private static final int STEPS_PER_ROUND = 30;
    private static final int BATCHES_TO_MOVE = 200;
    private static final int TIMEOUT_MS = 30_000;                // so long that Admin never repeats a request
    private static final Set<Kind> NEED_SECURITY = Set.of(Kind.DENY, Kind.ALLOW, Kind.SET_USER, Kind.DELETE_USER);

    private final Clients clients;
    private final boolean hasSecurity;
    private final List<StockAdminSteps> admins;
    private final AdminModel model = new AdminModel();
    private int rounds;

    /**
     * Creates the topics and ACLs. An Admin chooses its broker itself, so each one begins at another broker.
     *
     * @param hasSecurity false if the cluster has neither ACLs nor users
     */
    StockAdminSession(Clients clients, String bootstrapServers, boolean hasSecurity) throws Exception {
        this.clients = clients;
        this.hasSecurity = hasSecurity;
        this.admins = Stream.of(bootstrapServers.split(",")).map(address -> new StockAdminSteps(clients.admin(Map.of(
                "bootstrap.servers", address, "request.timeout.ms", TIMEOUT_MS, "default.api.timeout.ms", TIMEOUT_MS)),
                hasSecurity)).toList();
        arrange();
    }

    void check(Run run) throws Exception {
        var steps = new RandomAdminSteps(run.random(), hasSecurity ? Set.of() : NEED_SECURITY);
        for (int round = 0; round < ROUNDS; round++) {
            for (int i = 0; i < STEPS_PER_ROUND; i++) {
                var step = steps.next();
                var admin = run.random().nextInt(admins.size());
                var answer = admins.get(admin).ask(step);
                run.say("admin %d: %s: %s %d", admin + 1, step, answer.error(), answer.count());
                model.answered(step, answer);
            }
            assertState(rounds++);
        }
    }

    private void arrange() throws Exception {
        var admin = admins.get(0).admin();
        Patience.await("three brokers have registered").until(() -> admin.describeCluster().nodes().get().size() == 3);
        if (hasSecurity) {
            admin.createAcls(AdminStep.PERMISSIONS).all().get();
        }
        clients.createTopic(AdminStep.ELECTING, 1, List.of(1, 2, 3));
        clients.createTopic(new NewTopic(AdminStep.MOVING, Map.of(0, List.of(1, 2)))
                .configs(Map.of("follower.replication.throttled.replicas", "0:3")));
        var rate = new AlterConfigOp(new ConfigEntry("follower.replication.throttled.rate", "1"), AlterConfigOp.OpType.SET);
        admin.incrementalAlterConfigs(Map.of(new ConfigResource(ConfigResource.Type.BROKER, "3"), List.of(rate))).all().get();
        var producer = clients.producer(Map.of("batch.size", 0));
        for (int i = 0; i < BATCHES_TO_MOVE; i++) {
            producer.send(new ProducerRecord<>(AdminStep.MOVING, "x".repeat(50_000)));
        }
        producer.flush();
    }

    /** A broker that is behind could show the expected state by chance. So each must first lead a partition of a new topic. */
    private void assertState(int round) throws Exception {
        clients.createTopic(new NewTopic("round-" + round, Map.of(0, List.of(1), 1, List.of(2), 2, List.of(3))));
        var admin = admins.get(round % admins.size());
        for (var subject : AdminStep.SUBJECTS) {
            Patience.await("the state of " + subject + " is the model's")
                    .untilAsserted(() -> assertThat(admin.facts(subject)).isIn(model.states(subject)));
        }
    }
}
