package brokerfromscratch.checks.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import brokerfromscratch.checks.admin.AdminModel;
import brokerfromscratch.checks.admin.AdminStep;
import brokerfromscratch.checks.admin.AdminStep.Answer;
import brokerfromscratch.checks.admin.AdminStep.Kind;
import brokerfromscratch.checks.admin.Facts;
import brokerfromscratch.checks.admin.Facts.Fact;
import brokerfromscratch.checks.admin.RandomAdminSteps;
import java.util.Set;
import minibroker.simulator.SeededRuns;
import minibroker.simulator.SeededRuns.Run;
import org.apache.kafka.common.protocol.Errors;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledIfSystemProperty;

/** Sends random admin requests, one after another, each to a random broker. A seed that fails prints how to repeat it. */
@DisplayName("A cluster in virtual time answers admin requests as a single copy of the metadata would")
@Tag("long")
class SimulatedAdminCheck {
    private static final SeededRuns RUNS = SeededRuns.of("labs/tools/broker-checks", SimulatedAdminCheck.class);
    private static final int FEW_SEEDS = 2;
    private static final int SEEDS = 20;
    private static final int STEPS = 200;
    private static final int FAULTS = 8;
    private static final int STEPS_PER_FAULT = 12;
    private static final int LONGEST_PAUSE_MS = 8_000;
    private static final int SETTLING_MS = 20_000;

    @Test
    @DisplayName("without faults, where none may time out")
    void withoutFaults() {
        RUNS.check(FEW_SEEDS, run -> new Session(run, false).withoutFaults());
    }

    @Test
    @DisplayName("while machines, disks and lines fail")
    void withFaults() {
        RUNS.check(FEW_SEEDS, run -> new Session(run, true).withFaults());
    }

    @Test
    @DisabledIfSystemProperty(named = "seeds", matches = ".+", disabledReason = "the test above runs these seeds")
    @Tag("release")
    @DisplayName("with faults, and more seeds")
    void moreSeeds() {
        RUNS.check(SEEDS, run -> new Session(run, true).withFaults());
    }

    private static final class Session {
        private final Run run;
        private final boolean hasFaults;
        private final SimulatedAdmin admin;
        private final SimulatedCluster cluster;
        private final RandomAdminSteps steps;
        private final AdminModel model = new AdminModel();

        /** Faults change the leaders, which the model cannot foresee. So it then neither elects nor compares them. */
        Session(Run run, boolean hasFaults) {
            this.run = run;
            this.hasFaults = hasFaults;
            this.admin = new SimulatedAdmin(run);
            this.cluster = admin.cluster;
            this.steps = new RandomAdminSteps(run.random(), hasFaults ? Set.of(Kind.ELECT) : Set.of());
        }

        void withoutFaults() {
            sendWithoutTimeouts(STEPS);
            assertFinalState();
        }

        void withFaults() {
            var faults = new ClusterFaults(run, cluster);
            for (int i = 0; i < FAULTS; i++) {
                if (run.random().nextInt(3) == 0) {
                    pause(anyBroker());
                } else {
                    faults.next();
                }
                for (int sent = 0; sent < STEPS_PER_FAULT; sent++) {
                    sendNext();
                }
                cluster.simulation.runFor(run.random().nextInt(LONGEST_PAUSE_MS));
            }
            faults.end();
            cluster.simulation.runFor(SETTLING_MS);
            sendWithoutTimeouts(STEPS_PER_FAULT);
            assertFinalState();
        }

        private ClusterNode anyBroker() {
            return cluster.nodes.get(run.random().nextInt(cluster.nodes.size()));
        }

        private void pause(ClusterNode broker) {
            if (broker.machine.isUp()) {
                run.say("%6d ms  %s is paused", cluster.simulation.nowMs(), broker);
                broker.machine.pause(run.random().nextInt(LONGEST_PAUSE_MS));
            }
        }

        private void sendWithoutTimeouts(int count) {
            for (int i = 0; i < count; i++) {
                assertThat(sendNext()).as("a healthy cluster answers").isTrue();
            }
        }

        /** Returns false if the broker is down, or the request has timed out. */
        private boolean sendNext() {
            var broker = anyBroker();
            if (!broker.isReady()) {
                return false;
            }
            var step = steps.next();
            var answer = admin.ask(broker, AdminMessages.request(step));
            run.say("%6d ms  %s: %s: %s %d", cluster.simulation.nowMs(), broker, step, answer.error(), answer.count());
            if (answer.error() == Errors.REQUEST_TIMED_OUT) {
                model.timedOut(step);
                return false;
            }
            tellModel(step, answer);
            assertState(broker, step.subject());
            return true;
        }

        /**
         * Passes a response to the model. Like Kafka, a broker refuses to cancel a move while no replica is in sync, but the
         * model doesn't track in-sync replicas. That refusal proves that a move is in progress, so the model gets it as a
         * {@code LIST_MOVES} that found one.
         */
        private void tellModel(AdminStep step, Answer answer) {
            if (step.kind() == Kind.CANCEL_MOVE && answer.error() == Errors.INVALID_REPLICA_ASSIGNMENT && admin.sawNoneInSync()) {
                model.answered(new AdminStep(Kind.LIST_MOVES, step.subject(), 0, false), new Answer(Errors.NONE, 1));
            } else {
                model.answered(step, answer);
            }
        }

        private void assertFinalState() {
            cluster.simulation.runFor(1_000);
            for (var subject : AdminStep.SUBJECTS) {
                cluster.nodes.forEach(broker -> assertState(broker, subject));
                var states = cluster.nodes.stream().map(broker -> SimulatedAdmin.facts(broker.broker().image(), subject));
                assertThat(states.distinct()).as("the states of %s on all brokers", subject).hasSize(1);
            }
        }

        private void assertState(ClusterNode broker, String subject) {
            assertThat(compared(SimulatedAdmin.facts(broker.broker().image(), subject))).as("%s on %s", subject, broker)
                    .isIn(model.states(subject).stream().map(this::compared).toList());
        }

        private Facts compared(Facts facts) {
            return hasFaults ? facts.with(Fact.LEADER, 0) : facts;
        }
    }
}
