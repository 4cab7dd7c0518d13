package brokerfromscratch.lab.sites;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import brokerfromscratch.lab.LabException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.Executors;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@DisplayName("The control port of lab run")
class ControlPortTest {
    @TempDir
    private Path folder;

    @Test
    @DisplayName("brings the answer or the failure of an order to its sender, and continues after a failure")
    void orders() throws IOException {
        var thread = Executors.newSingleThreadExecutor();
        try (var port = new ControlPort(folder)) {
            thread.submit(() -> {
                port.serve(order -> "waits " + Integer.parseInt(order) + " µs");
                return null;
            });

            assertThatThrownBy(() -> ControlPort.send(folder, "x")).isInstanceOf(LabException.class)
                .hasMessageContaining("\"x\"");
            assertThat(ControlPort.send(folder, "80")).contains("waits 80 µs");
        } finally {
            thread.shutdown();
        }
    }

    @Test
    @DisplayName("refuses the order of a sender who does not know its secret")
    void secret() throws IOException {
        var thread = Executors.newSingleThreadExecutor();
        try (var port = new ControlPort(folder)) {
            thread.submit(() -> {
                port.serve(order -> "done");
                return null;
            });
            Files.writeString(folder.resolve("control.secret"), "a guess");

            assertThatThrownBy(() -> ControlPort.send(folder, "wipe 1")).hasMessageContaining("refused");
        } finally {
            thread.shutdown();
        }
    }

    @Test
    @DisplayName("gets no order before a run and after it, although its file remains")
    void notRunning() throws IOException {
        assertThat(ControlPort.send(folder, "cut")).isEmpty();
        new ControlPort(folder).close();

        assertThat(folder.resolve("control.port")).isNotEmptyFile();
        assertThat(ControlPort.send(folder, "cut")).isEmpty();
    }

    @Test
    @DisplayName("keeps a second run out of the folder")
    void secondRun() throws IOException {
        try (var first = new ControlPort(folder)) {
            assertThatThrownBy(() -> new ControlPort(folder)).hasMessageContaining("are running in " + folder);
        }
    }
}
