package brokerfromscratch.lab.check;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import brokerfromscratch.brokers.machine.Processes;
import brokerfromscratch.lab.NotJudged;
import brokerfromscratch.lab.Signals;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

@DisplayName("A pause of the lab command")
class PausesTest {
    private final AtomicLong nowMs = new AtomicLong();

    @Test
    @DisplayName("counts without a signal if it lasts more than five seconds, but may be a jump of the clock")
    void longPause() {
        try (var pauses = Pauses.fromNow(nowMs::get)) {
            nowMs.addAndGet(5_001);

            assertThatThrownBy(pauses::requireNone).isInstanceOf(NotJudged.class)
                .hasMessageContainingAll("paused for 5 s", "clock may have jumped");
        }
    }

    @Test
    @DisplayName("is named without the advice beside an untested task")
    void reason() {
        try (var pauses = Pauses.fromNow(nowMs::get)) {
            nowMs.addAndGet(8_000);

            assertThatThrownBy(pauses::requireNone).isInstanceOfSatisfying(NotJudged.class, thrown -> assertThat(thrown.reason())
                .isEqualTo("the run may have been paused for 8 s, or the computer's clock may have jumped"));
        }
    }

    @Test
    @DisplayName("isn't the sum of shorter delays, so a long run on a busy computer is judged")
    void shortDelays() {
        try (var pauses = Pauses.fromNow(() -> nowMs.addAndGet(5_000))) {
            await().until(() -> nowMs.get() >= 20_000);

            assertThatCode(pauses::requireNone).doesNotThrowAnyException();
        }
    }

    @Test
    @DisabledOnOs(value = OS.WINDOWS, disabledReason = "it has no SIGCONT")
    @DisplayName("counts after SIGCONT, however short it was, for all runs that had begun and for no later one")
    void resumed() throws IOException {
        try (var first = Pauses.fromNow(nowMs::get); var second = Pauses.fromNow(nowMs::get)) {
            Processes.run(List.of("/bin/sh", "-c", "kill -s CONT " + ProcessHandle.current().pid()));

            await().untilAsserted(() -> assertThatThrownBy(first::requireNone).isInstanceOf(NotJudged.class));
            try (var later = Pauses.fromNow(nowMs::get)) {
                assertThatCode(later::requireNone).doesNotThrowAnyException();
            }
            nowMs.addAndGet(70_000);
            assertThatThrownBy(second::requireNone).hasMessageContaining("the run was paused").hasMessageNotContaining("clock");
        }
    }

    @Test
    @DisplayName("can be watched for on a system that lacks the signal")
    void unknownSignal() {
        assertThatCode(() -> Signals.handle("UNKNOWN", () -> { })).doesNotThrowAnyException();
    }

    @Test
    @Tag("long")
    @DisplayName("takes the verdict only from a check that fails later in the same run")
    void checks(@TempDir Path folder) throws IOException {
        var lab = new SmallLab(folder).check("CountCheck", "@Step(1)", """
            first expect("count(1)", tally.count(1)).toBe(1, "");
            second expect("count(2)", tally.count(2)).toBe(2, "");
            """);
        Consumer<CheckResult> pauseAfterEach = any -> nowMs.addAndGet(70_000);

        try (var engine = SmallLab.engine(folder, 10_000, nowMs::get)) {
            assertThat(engine.check(lab.counting("return n;").job(), pauseAfterEach).checks())
                .as("passes after a pause").extracting(CheckResult::passed).containsExactly(true, true);
            assertThat(engine.check(lab.counting("return 2;").job(), pauseAfterEach).checks())
                .as("a failure before it").extracting(CheckResult::failed).containsExactly(true, false);
            nowMs.addAndGet(70_000);
            assertThat(engine.check(lab.counting("return 1;").job()).checks())
                .as("a pause between two runs").extracting(CheckResult::failed).containsExactly(false, true);
            assertThatThrownBy(() -> engine.check(lab.job(), pauseAfterEach)).isInstanceOf(NotJudged.class)
                .hasMessageContaining("paused for 70 s");
        }
    }
}
