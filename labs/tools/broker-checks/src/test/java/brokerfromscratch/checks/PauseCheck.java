package brokerfromscratch.checks;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import brokerfromscratch.brokers.Broker;
import brokerfromscratch.brokers.BrokerJar;
import brokerfromscratch.brokers.Pause;
import brokerfromscratch.testkit.Patience;
import java.io.IOException;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@DisabledOnOs(value = OS.WINDOWS, disabledReason = "Windows has no signals, so a debugger pauses a broker there")
@DisplayName("A pause on a system with signals")
@Tag("long")
class PauseCheck {
    private static final List<String> WAITS = List.of("sleep", "600");

    @TempDir
    private Path folder;
    private Broker broker;

    /** Pauses a process, prints its id, and waits for its own end. */
    static final class Owner {
        public static void main(String[] arguments) throws IOException, InterruptedException {
            var process = new ProcessBuilder(WAITS).start();
            var pause = Pause.of(process);
            System.out.println(process.pid());
            process.waitFor();
            pause.end();
        }
    }

    @AfterEach
    void killBroker() throws InterruptedException {
        if (broker != null) {
            broker.kill();
        }
    }

    @Test
    @DisplayName("needs no debugger's port")
    void noPort() {
        var plain = BrokerJar.of(Path.of("mini-broker.jar"));
        assertThat(Pause.allowedIn(plain).apply(folder)).isEqualTo(plain.apply(folder));
    }

    @Test
    @DisplayName("keeps a broker's connections open, and it responds when it continues")
    void pauseAndResume() throws IOException {
        broker = new Broker(folder, Pause.allowedIn(BrokerJar.of(Path.of(System.getProperty("mini-broker.jar")))));
        broker.start();
        broker.pause();
        try (var socket = Patience.await("a request stays unanswered")
                .until(this::unansweredRequest, Objects::nonNull)) {       // a signal needs a moment
            broker.resume();
            socket.setSoTimeout(30_000);
            assertThat(socket.getInputStream().read()).isNotNegative();
        }
        assertThat(watchersOf(broker.pid())).isEmpty();
    }

    @Test
    @DisplayName("leaves no watcher if the broker is stopped for good, which kills it")
    void stoppedForGood() throws Exception {
        pauseSomething();
        broker.stopForGood();
        assertThat(broker.ended().get(30, TimeUnit.SECONDS)).isEqualTo(128 + 9);
        assertThat(watchersOf(broker.pid())).isEmpty();
    }

    @Test
    @DisplayName("leaves no watcher if somebody else kills the broker, so that no later process gets its signal")
    void killedBySomebodyElse() throws IOException {
        pauseSomething();
        ProcessHandle.of(broker.pid()).orElseThrow().destroyForcibly();
        Patience.await("the watcher has ended").until(() -> watchersOf(broker.pid()).isEmpty());
    }

    @ParameterizedTest(name = "the watcher has got SIG{0} before")
    @ValueSource(strings = {"INT", "HUP"})
    @DisplayName("ends the process and the watcher if the JVM that has begun it is killed")
    void ownerIsKilled(String signal) throws Exception {
        var owner = new ProcessBuilder(Path.of(System.getProperty("java.home"), "bin", "java").toString(),
            "-XX:TieredStopAtLevel=1", "-cp", System.getProperty("java.class.path"), Owner.class.getName()).start();
        var paused = Long.parseLong(owner.inputReader().readLine());
        var children = owner.children().toList();
        try {
            new ProcessBuilder("sh", "-c", "kill -s " + signal + " " + watchersOf(paused).get(0).pid()).start().waitFor();
            owner.destroyForcibly();
            assertThat(children).hasSize(2);
            await().atMost(Duration.ofSeconds(30)).until(() -> children.stream().noneMatch(PauseCheck::runs));
        } finally {
            owner.destroyForcibly();
            children.forEach(ProcessHandle::destroyForcibly);
        }
    }

    private void pauseSomething() throws IOException {
        broker = new Broker(folder, properties -> WAITS);
        broker.launch();
        broker.pause();
        assertThat(watchersOf(broker.pid())).hasSize(1);
    }

    private static List<ProcessHandle> watchersOf(long pid) {
        return ProcessHandle.current().descendants()
            .filter(process -> process.info().commandLine().orElse("").endsWith("pause " + pid)).toList();
    }

    /** In a container, nobody may collect an orphan that has ended. It then still counts as alive, but has no command. */
    private static boolean runs(ProcessHandle process) {
        return process.isAlive() && process.info().command().isPresent();
    }

    /** Sends ApiVersions. Returns its connection, or null if there is a response. */
    private Socket unansweredRequest() throws IOException {
        var socket = new Socket("127.0.0.1", broker.port());
        socket.getOutputStream().write(new byte[] {0, 0, 0, 10, 0, 18, 0, 0, 0, 0, 0, 1, -1, -1});
        socket.setSoTimeout(500);
        try {
            socket.getInputStream().read();
            socket.close();
            return null;
        } catch (SocketTimeoutException e) {
            return socket;
        }
    }
}
