package brokerfromscratch.testkit.shell;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;

import brokerfromscratch.brokers.BrokerCluster;
import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.util.Objects;
import java.util.concurrent.CountDownLatch;
import minibroker.runtime.EventLoop;
import minibroker.runtime.StateChange;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** This class is in a folder, so it counts as the learner's. */
@DisplayName("An exception that stops a broker")
class StoppedBrokerTest {
    private final ByteArrayOutputStream said = new ByteArrayOutputStream();

    @BeforeEach
    void start() {
        ShellCommands.printTo(new PrintStream(said, true, StandardCharsets.UTF_8));
        ShellCommands.cluster(1);
        said.reset();
    }

    @AfterEach
    void close() {
        ShellCommands.close();
        ShellCommands.printTo(System.out);
    }

    @Test
    @Timeout(60)
    @DisplayName("is shown with the learner's line, and ends each waiting command until the broker is restarted")
    void reported() throws ReflectiveOperationException {
        BrokerCluster brokers = PrivateFields.read(ShellCommands.cluster(), "brokers");
        EventLoop loop = PrivateFields.read(PrivateFields.read(PrivateFields.read(brokers.node(1), "broker"), "node"), "loop");

        assertThatThrownBy(() -> Command.run(() -> {
            loop.submit(() -> {
                Thread.currentThread().setUncaughtExceptionHandler(StoppedBroker::threadDied);
                StateChange.run("a replay", StoppedBrokerTest::slip);
            });
            new CountDownLatch(1).await();
        })).isInstanceOf(Refusal.class).hasMessage("broker 1 has stopped");

        var lines = said.toString(StandardCharsets.UTF_8).lines().toList();
        assertThat(lines).hasSizeLessThan(7).first().isEqualTo("java.lang.NullPointerException: no offsets");
        assertThat(lines.get(1)).contains("StoppedBrokerTest.slip(StoppedBrokerTest.java:");
        assertThat(Command.call(ClusterView::faults)).containsExactly("broker 1 is down");
        assertThatThrownBy(() -> StoppedBroker.requireNone(2_000)).as("a later command that waits").isInstanceOf(Refusal.class);

        ShellCommands.restart(1);
        ShellCommands.kill(1);
        assertThatCode(() -> StoppedBroker.requireNone(60_000)).as("a wait for a killed broker").doesNotThrowAnyException();
    }

    @Test
    @DisplayName("leaves a broker alone that was restarted before the old one's thread could report")
    void restarted() {
        ShellCommands.restart(1);

        StoppedBroker.threadDied(new Thread("minibroker-1"), catchThrowable(StoppedBrokerTest::slip));

        assertThatCode(() -> StoppedBroker.requireNone(60_000)).as("a command that waits").doesNotThrowAnyException();
        assertThat(Command.call(ClusterView::faults)).isEmpty();
    }

    @Test
    @DisplayName("begins with the learner's own message if they have wrapped another exception")
    void wrapped() {
        var thrown = catchThrowable(() -> StateChange.run("a replay", () -> {
            throw new IllegalStateException("my replay has failed", catchThrowable(StoppedBrokerTest::slip));
        }));

        StoppedBroker.threadDied(new Thread("minibroker-1"), thrown);

        assertThat(said.toString(StandardCharsets.UTF_8)).startsWith("java.lang.IllegalStateException: my replay has failed")
            .contains("Caused by: java.lang.NullPointerException: no offsets").doesNotContain("halfway");
    }

    private static void slip() {
        Objects.requireNonNull(null, "no offsets");
    }
}
