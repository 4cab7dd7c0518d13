package brokerfromscratch.brokers;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import brokerfromscratch.brokers.machine.Processes;
import java.io.IOException;
import java.net.ConnectException;
import java.net.Socket;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@DisplayName("A process that a debugger can pause")
class DebuggerPauseTest {
    private ProcessBuilder builder;
    private Process process;

    /** Prints a line, and ends when its input does. */
    static final class Waiting {
        public static void main(String[] arguments) throws IOException {
            System.out.println("running");
            System.in.read();
        }
    }

    @AfterEach
    void kill() {
        process.destroyForcibly();
    }

    @Test
    @DisplayName("leaves no port open, and stands still during each pause")
    void pauses() throws Exception {
        start("-XX:TieredStopAtLevel=1");
        assertThat(process.inputReader().readLine()).as("a JVM that listens would say so first").isEqualTo("running");
        var port = Integer.parseInt(builder.command().stream().filter(word -> word.startsWith(DebuggerPause.OPTION))
            .findAny().orElseThrow().replaceAll(".*:", ""));
        assertThatThrownBy(() -> new Socket("127.0.0.1", port).close()).isInstanceOf(ConnectException.class);
        DebuggerPause.of(process).end();

        var pause = DebuggerPause.of(process);
        process.getOutputStream().close();
        assertThat(process.waitFor(200, TimeUnit.MILLISECONDS)).as("it ends during the pause").isFalse();
        pause.end();

        assertThat(process.waitFor(30, TimeUnit.SECONDS)).as("it ends after the pause").isTrue();
    }

    @Test
    @DisplayName("continues if the debugger goes away")
    void debuggerEnds() throws Exception {
        start("-XX:TieredStopAtLevel=1");

        DebuggerPause.of(process).connection().close();
        process.getOutputStream().close();

        assertThat(process.waitFor(30, TimeUnit.SECONDS)).isTrue();
        assertThat(process.exitValue()).isZero();
    }

    @Test
    @DisplayName("is returned to its starter if it ends before it has connected")
    void failedStart() throws IOException {
        start("-XX:NoSuchOption");

        assertThat(process.exitValue()).isEqualTo(1);
        assertThatThrownBy(() -> DebuggerPause.of(process)).hasMessageContaining("cannot be paused");
    }

    private void start(String option) throws IOException {
        builder = new ProcessBuilder(Processes.java(DebuggerPause.OPTION, option, "-cp", System.getProperty("java.class.path"),
            Waiting.class.getName()));
        process = Pause.start(builder);
    }
}
