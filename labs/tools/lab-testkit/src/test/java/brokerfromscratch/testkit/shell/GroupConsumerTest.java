package brokerfromscratch.testkit.shell;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicReference;
import java.util.concurrent.locks.LockSupport;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@DisplayName("A member in JShell")
class GroupConsumerTest {
    private final ByteArrayOutputStream said = new ByteArrayOutputStream();

    @BeforeEach
    void start() throws Exception {
        ShellCommands.printTo(new PrintStream(said, true, StandardCharsets.UTF_8));
        ShellCommands.cluster(1, "group.initial.rebalance.delay.ms=0", "offsets.topic.num.partitions=1");
        ShellCommands.topic("t", 1);
    }

    @AfterEach
    void close() {
        ShellCommands.close();
        ShellCommands.printTo(System.out);
    }

    /** An interrupt stands in for Ctrl-C here. {@link SessionTest} has the real one. */
    @ParameterizedTest(name = "group.protocol={0}")
    @ValueSource(strings = {"classic", "consumer"})
    @DisplayName("runs Kafka's code outside JShell's thread, and keeps reading after Ctrl-C in the middle of it")
    void stoppedInsideKafka(String protocol) throws Exception {
        var anna = ClientCommands.member("anna", "g", "t", "group.protocol=" + protocol);
        var shell = Thread.currentThread();
        var insideKafka = new AtomicReference<Thread>();

        assertThatThrownBy(() -> anna.run(consumer -> {
            consumer.commitAsync((offsets, failure) -> {
                insideKafka.set(Thread.currentThread());
                shell.interrupt();
                while (!Thread.currentThread().isInterrupted()) {
                    LockSupport.park();                         // until the shell has passed the interrupt on
                }
            });
            while (true) {
                consumer.poll(Duration.ofMillis(10));
            }
        })).hasMessage("interrupted");
        ShellCommands.produce("t", "after");

        assertThat(insideKafka).doesNotHaveValue(shell);
        assertThat(said.toString(StandardCharsets.UTF_8)).containsPattern("anna reads .* after");
    }

    @Test
    @Tag("long")
    @DisplayName("is given up after Ctrl-C in a callback that ignores interrupts, and the next commands work")
    void stuck() throws Exception {
        var anna = ClientCommands.member("anna", "g", "t");
        var shell = Thread.currentThread();
        var endOfTest = new CompletableFuture<Void>();

        assertThatThrownBy(() -> anna.run(consumer -> {
            consumer.commitAsync((offsets, failure) -> {
                shell.interrupt();
                endOfTest.join();
            });
            while (true) {
                consumer.poll(Duration.ofMillis(10));
            }
        })).hasMessage("interrupted");
        ShellCommands.produce("t", "after");
        ShellCommands.close();
        endOfTest.complete(null);

        assertThat(said.toString(StandardCharsets.UTF_8)).contains("has given up that consumer", "acknowledged: t-0, offset 0");
        assertThat(anna).hasToString("anna is gone");
    }
}
