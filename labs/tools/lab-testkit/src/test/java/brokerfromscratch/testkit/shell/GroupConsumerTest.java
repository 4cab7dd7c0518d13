package brokerfromscratch.testkit.shell;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.util.ConcurrentModificationException;
import java.util.concurrent.CompletableFuture;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.junit.platform.commons.support.ReflectionSupport;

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

    @ParameterizedTest(name = "group.protocol={0}")
    @ValueSource(strings = {"classic", "consumer"})
    @DisplayName("keeps reading if Ctrl-C arrives just after Kafka has locked its consumer")
    void stoppedWhileLocking(String protocol) throws Exception {
        var anna = ClientCommands.member("anna", "g", "t", "group.protocol=" + protocol);
        var ctrlC = new Error("planted by the test");

        assertThatThrownBy(() -> anna.run(consumer -> {
            invoke(consumer, "acquire");
            throw ctrlC;
        })).isSameAs(ctrlC);
        ShellCommands.produce("t", "after");

        assertThat(said.toString(StandardCharsets.UTF_8)).containsPattern("anna reads .* after");
    }

    @Test
    @DisplayName("leaves the lock alone if another thread holds it when an error arrives")
    void lockedByAnotherThread() {
        var anna = ClientCommands.member("anna", "g", "t");
        anna.stall();
        var consumer = anna.call(same -> same);
        var ctrlC = new Error("planted by the test");

        assertThatThrownBy(() -> anna.run(same -> {
            CompletableFuture.runAsync(() -> invoke(same, "acquire")).join();
            throw ctrlC;
        })).isSameAs(ctrlC);

        assertThatThrownBy(consumer::assignment).isInstanceOf(ConcurrentModificationException.class);
        invoke(consumer, "release");
        assertThat(anna.partitions()).hasSize(1);
    }

    /** Each method of a consumer calls {@code acquire} before its {@code try} block, and {@code release} at its end. */
    private static void invoke(KafkaConsumer<String, String> consumer, String method) {
        try {
            Object delegate = PrivateFields.read(consumer, "delegate");
            ReflectionSupport.invokeMethod(ReflectionSupport.findMethod(delegate.getClass(), method).orElseThrow(), delegate);
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException(e);
        }
    }
}
