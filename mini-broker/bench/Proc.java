import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collection;
import java.util.HashMap;
import java.util.Map;

/**
 * Reads from Linux's /proc what a contestant's processes use. The CPU time of a process comes in ticks of 10 ms, which is too
 * coarse for a short turn, so this class adds up the nanoseconds of its threads.
 */
final class Proc {
    private final Collection<Process> processes;
    private long countedNanos;
    private long jitNanos;

    /** @param processes a live view */
    Proc(Collection<Process> processes) {
        this.processes = processes;
    }

    /** Returns the CPU seconds that the processes use during this step, without those of the JIT compiler. */
    double cpuSeconds(Rounds.Step step) throws Exception {
        var before = threads();
        step.run();
        var counted = 0L;
        for (var thread : threads().entrySet()) {
            var nanos = thread.getValue() - before.getOrDefault(thread.getKey(), 0L);
            if (thread.getKey().contains("CompilerThre")) {        // Linux cuts a thread's name after 15 characters
                jitNanos += nanos;
            } else {
                counted += nanos;
            }
        }
        countedNanos += counted;
        return counted / 1e9;
    }

    double cpuSecondsPerGib(long bytes, Rounds.Step step) throws Exception {
        return cpuSeconds(step) * (1 << 30) / bytes;
    }

    void resetTotals() {
        countedNanos = 0;
        jitNanos = 0;
    }

    double jitPercent() {
        return 100.0 * jitNanos / countedNanos;
    }

    double largestResidentMib() throws IOException {
        var kib = 0L;
        for (var process : processes) {
            kib += Long.parseLong(field(Path.of("/proc/" + process.pid(), "status"), "VmHWM").split(" ")[0]);
        }
        return kib / 1024.0;
    }

    static String field(Path file, String name) throws IOException {
        return Files.readAllLines(file).stream().filter(line -> line.startsWith(name))
                .map(line -> line.split(":", 2)[1].strip()).findFirst().orElse("unknown");
    }

    /** Returns the nanoseconds for which each thread has run, by its id and name. */
    private Map<String, Long> threads() throws IOException {
        var nanos = new HashMap<String, Long>();
        for (var process : processes) {
            try (var threads = Files.newDirectoryStream(Path.of("/proc/" + process.pid(), "task"))) {
                for (var thread : threads) {
                    try {
                        nanos.put(thread + Files.readString(thread.resolve("comm")),
                                Long.parseLong(Files.readString(thread.resolve("schedstat")).split(" ")[0]));
                    } catch (IOException e) {
                        // The thread has just ended.
                    }
                }
            }
        }
        return nanos;
    }
}
