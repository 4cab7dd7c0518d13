package shipping;

import brokerfromscratch.testkit.trial.Contestant;
import brokerfromscratch.testkit.trial.FixJudge;
import brokerfromscratch.testkit.trial.Outages;
import brokerfromscratch.testkit.trial.Situation;
import brokerfromscratch.testkit.trial.TestJudge;
import java.time.Duration;
import java.util.List;
import java.util.Properties;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.junit.jupiter.api.function.ThrowingConsumer;

/** The monitors of this edition, and the situations that a fixed one must survive. */
final class Monitors {
    private static final List<Contestant> CORRECT = List.of(
        of("a correct monitor that stops if it can't store a dead letter", Monitor::new, Monitor::run, Monitor::stop),
        of("a correct monitor that goes back and retries", RetryingMonitor::new, RetryingMonitor::run, RetryingMonitor::stop));
    private static final List<Contestant> SHIPPED = List.of(
        of("Monitor1 and its bug", ShippedMonitor1::new, ShippedMonitor1::run, ShippedMonitor1::stop),
        of("Monitor2 and its bug", ShippedMonitor2::new, ShippedMonitor2::run, ShippedMonitor2::stop),
        of("Monitor3 and its bug", ShippedMonitor3::new, ShippedMonitor3::run, ShippedMonitor3::stop));
    static final List<Contestant> YOURS = List.of(
        of("your Monitor1", Monitor1::new, Monitor1::run, Monitor1::stop),
        of("your Monitor2", Monitor2::new, Monitor2::run, Monitor2::stop),
        of("your Monitor3", Monitor3::new, Monitor3::run, Monitor3::stop));
    /** All three get the same, because a fix can bring in another of the bugs. */
    private static final List<Situation> SITUATIONS = Stream.of(
        List.of(Situation.ordinary(), Situation.rejectedCommits("REBALANCE_IN_PROGRESS"),
            Situation.rejectedCommits("ILLEGAL_GENERATION"), Situation.commitTimesOut()),
        Outages.ofDeadLetters(),
        List.of(Situation.slowServiceInBothPartitions(), Situation.stopDuringCommit(),
            Situation.rejectedCommits("COORDINATOR_LOAD_IN_PROGRESS"), Situation.seriousError("OffsetCommit"),
            Situation.seriousError("Fetch")),
        Outages.ofWork()).flatMap(List::stream).toList();

    private interface Constructor<M> {
        M create(Properties settings, DeadLetters deadLetters, Duration firstPause, Work work);
    }

    private Monitors() {}

    static void judgeTest(Version version) {
        new TestJudge(version, SHIPPED.get(version.ordinal()), CORRECT).judge();
    }

    static void judgeFix(Version version, Class<?> type) throws Throwable {
        FixJudge.judge(type, YOURS.get(version.ordinal()), SITUATIONS);
    }

    private static <M> Contestant of(String name, Constructor<M> constructor, ThrowingConsumer<M> run, Consumer<M> stop) {
        return new Contestant(name, (clients, work, _) -> {
            var settings = clients.consumer();
            settings.put("value.deserializer", Celsius.class);
            var deadLetters = new DeadLetters(clients.producer());
            var monitor = constructor.create(settings, deadLetters, Duration.ZERO, work::process);
            return new Contestant.Controls(() -> {
                try (deadLetters) {
                    run.accept(monitor);
                }
            }, () -> stop.accept(monitor));
        });
    }
}
