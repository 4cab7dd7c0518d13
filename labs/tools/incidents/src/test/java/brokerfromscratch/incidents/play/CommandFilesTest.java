package brokerfromscratch.incidents.play;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import brokerfromscratch.lab.Terminal;
import brokerfromscratch.lab.WrongUse;
import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.FutureTask;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

@Timeout(60)
class CommandFilesTest {
    private final ByteArrayOutputStream printed = new ByteArrayOutputStream();
    private final Terminal terminal = Terminal.into(new PrintStream(printed, true, UTF_8));

    @TempDir
    private Path folder;

    @Test
    @DisplayName("the second terminal gets the output and the exit code of its command, also of a wrong one")
    void roundTrip() throws Exception {
        var commandFiles = new CommandFiles(folder);
        var exitCode = new FutureTask<>(() -> commandFiles.send(List.of("logs", "100% caf\u00e9"), terminal, () -> true));
        new Thread(exitCode).start();
        while (!exitCode.isDone()) {
            commandFiles.serve((words, out) -> {
                out.say(words.get(1));
                throw new WrongUse("no such name");
            });
        }

        assertThat(exitCode.get()).isEqualTo(2);
        assertThat(printed.toString(UTF_8).lines()).containsExactly("100% caf\u00e9", "lab: no such name");
    }

    @Test
    @DisplayName("a command does not wait for an incident that has ended")
    void ended() {
        assertThatThrownBy(() -> new CommandFiles(folder).send(List.of("check"), terminal, () -> false))
            .hasMessage("the incident has ended");
    }
}
