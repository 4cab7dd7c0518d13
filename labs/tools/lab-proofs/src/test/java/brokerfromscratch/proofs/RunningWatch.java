package brokerfromscratch.proofs;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import brokerfromscratch.brokers.machine.Processes;
import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jline.terminal.Attributes;
import org.jline.terminal.Size;
import org.jline.terminal.impl.jni.JniNativePty;
import org.jline.terminal.impl.jni.JniTerminalProvider;
import org.jline.terminal.spi.Pty;
import org.jline.utils.ScreenTerminal;

/** The process of {@code lab watch}, and what a learner can read of it: a pipe's text, or a terminal's screen. */
final class RunningWatch implements AutoCloseable {
    private static final Duration PATIENCE = Duration.ofMinutes(2);

    private final Process process;
    private final Supplier<String> visible;
    private final Pty terminal;             // null for a pipe
    private final Set<ProcessHandle> children = ConcurrentHashMap.newKeySet();

    private RunningWatch(Process process, Supplier<String> visible, Pty terminal) {
        this.process = process;
        this.visible = visible;
        this.terminal = terminal;
    }

    static RunningWatch piped(ProcessBuilder command) throws IOException {
        var process = command.redirectErrorStream(true).start();
        var printed = new StringBuffer();
        read(process.getInputStream(), printed::append);
        return new RunningWatch(process, printed::toString, null);
    }

    /** Uses a pseudo-terminal, so it doesn't work on Windows. */
    static RunningWatch inTerminal(ProcessBuilder command, int columns, int rows) throws IOException {
        var attributes = new Attributes();
        attributes.setOutputFlag(Attributes.OutputFlag.OPOST, true);
        attributes.setOutputFlag(Attributes.OutputFlag.ONLCR, true);
        var terminal = (JniNativePty) new JniTerminalProvider().open(attributes, Size.of(columns, rows));
        var device = new File(terminal.getName());
        var screen = new ScreenTerminal(columns, rows);
        read(terminal.getMasterInput(), screen::write);
        command.environment().put("TERM", "screen");
        return new RunningWatch(command.redirectInput(device).redirectOutput(device).redirectError(device).start(),
            screen::toString, terminal);
    }

    private static void read(InputStream output, Consumer<String> receiver) {
        var reader = new InputStreamReader(output, UTF_8);
        Processes.readInBackground(() -> {
            var buffer = new char[8_192];
            for (var length = reader.read(buffer); length >= 0; length = reader.read(buffer)) {
                receiver.accept(new String(buffer, 0, length));
            }
        });
    }

    /** Waits until these texts are visible in this order, and returns all visible lines. */
    List<String> shows(String... texts) {
        await().atMost(PATIENCE).failFast(() -> assertThat(process.isAlive()).as("%s", visible.get()).isTrue())
            .untilAsserted(() -> assertThat(visible.get()).containsSubsequence(texts));
        process.descendants().forEach(children::add);
        return visible.get().lines().toList();
    }

    void press(char key) throws IOException {
        terminal.getMasterOutput().write(key);
    }

    /** Waits until the command and all the processes that it was seen to start have ended. Returns its exit code. */
    int awaitEnd() {
        assertThat(children).isNotEmpty();
        await().atMost(PATIENCE).until(() -> !process.isAlive());
        // A process that has ended has no command, even if nobody has collected its exit code.
        await().atMost(PATIENCE).untilAsserted(() -> assertThat(children).noneMatch(each -> each.info().command().isPresent()));
        return process.exitValue();
    }

    @Override
    public void close() throws IOException {
        Processes.kill(process);
        if (terminal != null) {
            terminal.close();
        }
    }
}
