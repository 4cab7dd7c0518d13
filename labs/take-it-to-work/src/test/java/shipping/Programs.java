package shipping;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;
import static shipping.Topics.eventually;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** Runs {@link Main} in processes that do not inherit its variables, because yours may be those of a real cluster. */
final class Programs implements AutoCloseable {
    record Program(Process process, Path log) {
        String output() throws IOException {
            return Files.readString(log, ISO_8859_1);    // accepts any bytes, whichever encoding the process uses
        }

        void awaitOutput(String text) {
            eventually().untilAsserted(() -> assertThat(output()).contains(text));
        }

        /** Returns the output. */
        String awaitExit(int code) throws IOException {
            eventually().until(() -> !process.isAlive());
            assertThat(process.exitValue()).as(output()).isEqualTo(code);
            return output();
        }
    }

    private final Path folder;
    private final List<Process> started = new ArrayList<>();

    Programs(Path folder) {
        this.folder = folder;
    }

    Program start(Map<String, String> variables, String... arguments) throws IOException {
        var log = folder.resolve(started.size() + ".log");
        var builder = new ProcessBuilder(Path.of(System.getProperty("java.home"), "bin", "java").toString(),
            "-XX:TieredStopAtLevel=1", "-XX:+UseSerialGC", "-Djava.io.tmpdir=" + folder,
            "-cp", System.getProperty("java.class.path"), Main.class.getName());
        builder.command().addAll(List.of(arguments));
        builder.environment().keySet().removeIf(name -> name.matches("KAFKA_.*|ROCKSDB_.*|LEAVE_GROUP|HTTP_INTERFACE"));
        // On a busy machine, a JVM that has just started can need more than the producer's ten seconds to connect.
        builder.environment().put("KAFKA_MAX_BLOCK_MS", String.valueOf(Topics.TIMEOUT.toMillis()));
        builder.environment().putAll(variables);
        var process = builder.directory(folder.toFile()).redirectErrorStream(true).redirectOutput(log.toFile()).start();
        started.add(process);
        return new Program(process, log);
    }

    void killAll() {
        started.forEach(process -> process.destroyForcibly().onExit().join());
    }

    @Override
    public void close() {
        killAll();
    }
}
