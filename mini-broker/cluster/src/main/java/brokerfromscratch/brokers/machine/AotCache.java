package brokerfromscratch.brokers.machine;

import static java.nio.file.StandardOpenOption.CREATE;
import static java.nio.file.StandardOpenOption.WRITE;

import java.io.File;
import java.io.FileInputStream;
import java.io.IOException;
import java.lang.ProcessBuilder.Redirect;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.zip.CRC32;

/**
 * An ahead-of-time cache: the classes that a training run has loaded and linked, which let a JVM start faster.
 *
 * <p>The JVM trusts this file. JDK 25.0.3 runs the cached classes even if their jar has changed, and a damaged file can crash it.
 * So a stamp beside the cache lists all that it was made from, and its checksum. A cache is used only while its stamp is true.
 *
 * <p>The cache holds no machine code ({@code -XX:-AOTAdapterCaching}). That code would crash on a processor without the same
 * instructions, as after somebody has copied a virtual machine.
 *
 * @param jars the class path of the training run. A JVM that uses the cache must have them first on its own
 */
public record AotCache(Path file, List<Path> jars) {
    /** Their options can conflict with a cache, even so that the JVM doesn't start. */
    private static final List<String> VARIABLES = List.of("JAVA_TOOL_OPTIONS", "JDK_JAVA_OPTIONS", "_JAVA_OPTIONS");
    private static final int STEP_LIMIT_SECONDS = 180;
    /** The exit code of a JVM that rejects its options or ends with an exception. A signal gives another one. */
    private static final int FAILED = 1;

    /** Returns the options with which a JVM uses this cache, or none if it's missing, stale or damaged. */
    public List<String> options() {
        return Files.exists(file) && isCurrent() ? List.of("-XX:AOTCache=" + file, "-Xlog:aot=off,cds=off") : List.of();
    }

    /** Returns true if {@link #make} has nothing to do: the cache is usable, or making it has failed in the same conditions. */
    public boolean isCurrent() {
        try {
            return Files.readString(beside(".stamp")).equals(conditions() + checksumOf(file));
        } catch (IOException _) {
            return false;
        }
    }

    /**
     * Makes the cache unless it's current, which takes some seconds. Another process that does the same waits for this one.
     *
     * @param java     the command {@code java} with the options of later runs, but without a class path
     * @param training a main class and its arguments
     */
    public void make(List<String> java, String... training) throws IOException {
        try (var lock = FileChannel.open(beside(".lock"), CREATE, WRITE); var _ = lock.lock()) {
            if (!isCurrent()) {
                Files.deleteIfExists(file);                 // fails on Windows while it's in use, so try that first
                replace(java, training);
            }
        }
    }

    private void replace(List<String> java, String... training) throws IOException {
        Files.deleteIfExists(beside(".log"));
        var conditions = conditions();                      // first, in case a jar changes during the training
        var recording = beside(".recording");
        var part = beside(".part");
        try {
            var configuration = "-XX:AOTConfiguration=" + recording.getFileName();
            var exitCode = run(java, List.of("-XX:AOTMode=record", configuration), training);
            if (exitCode == 0) {
                exitCode = run(java, List.of("-XX:AOTMode=create", configuration, "-XX:AOTCache=" + part.getFileName(),
                    "-XX:+UnlockDiagnosticVMOptions", "-XX:-AOTAdapterCaching"));
            }
            if (exitCode == 0 && Files.exists(part)) {
                Files.move(part, file, StandardCopyOption.ATOMIC_MOVE);
            }
            if (exitCode == 0 || exitCode == FAILED) {
                Files.writeString(beside(".stamp"), conditions + checksumOf(file));
            }
        } finally {
            Files.deleteIfExists(recording);
            Files.deleteIfExists(part);
        }
    }

    private int run(List<String> java, List<String> options, String... program) throws IOException {
        var command = new ArrayList<>(java);
        command.addAll(options);
        command.add("-cp");
        command.add(jars.stream().map(jar -> jar.toAbsolutePath().toString()).collect(Collectors.joining(File.pathSeparator)));
        command.addAll(List.of(program));
        var process = new ProcessBuilder(command).directory(file.toAbsolutePath().getParent().toFile()).redirectErrorStream(true)
            .redirectOutput(Redirect.appendTo(beside(".log").toFile())).start();
        Processes.awaitOrKill(process, STEP_LIMIT_SECONDS);
        return process.exitValue();
    }

    private String conditions() throws IOException {
        var lines = new StringBuilder(System.getProperty("java.home")).append(' ').append(Runtime.version()).append('\n');
        for (var name : VARIABLES) {
            lines.append(name).append('=').append(System.getenv().getOrDefault(name, "").hashCode()).append('\n');
        }
        for (var jar : jars) {
            lines.append(Files.size(jar)).append(' ').append(Files.getLastModifiedTime(jar).toMillis()).append(' ')
                .append(jar.toRealPath()).append('\n');
        }
        return lines.toString();
    }

    private static String checksumOf(Path file) throws IOException {
        if (!Files.exists(file)) {
            return "no cache";
        }
        var checksum = new CRC32();
        try (var content = new FileInputStream(file.toFile())) {
            var buffer = new byte[1 << 16];
            for (int count; (count = content.read(buffer)) > 0; ) {
                checksum.update(buffer, 0, count);
            }
        }
        return Long.toHexString(checksum.getValue());
    }

    private Path beside(String ending) {
        return file.resolveSibling(file.getFileName() + ending);
    }
}
