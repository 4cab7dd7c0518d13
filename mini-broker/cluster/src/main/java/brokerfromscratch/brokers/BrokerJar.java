package brokerfromscratch.brokers;

import brokerfromscratch.brokers.machine.BrokerCache;
import brokerfromscratch.brokers.machine.CleanStop;
import brokerfromscratch.brokers.machine.Processes;
import java.io.File;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Collectors;

/** Builds the command line that starts mini-broker as a {@link Broker}. */
public final class BrokerJar {
    private BrokerJar() {}

    /** Returns the command line of the finished broker for a given server.properties. */
    public static Function<Path, List<String>> of(Path jar) {
        return properties -> command(BrokerCache.beside(jar).options(), List.of("-jar", jar.toString(), properties.toString()));
    }

    /**
     * Returns the command line of a broker whose classes come from this class path. It starts more slowly, because the AOT cache
     * is only for the jar.
     */
    public static Function<Path, List<String>> of(String classPath) {
        return properties -> command(List.of(), List.of("-cp", classPath, "minibroker.BrokerMain", properties.toString()));
    }

    /** The same for a list of jars and folders. */
    public static Function<Path, List<String>> of(List<Path> classPath) {
        return of(classPath.stream().map(Path::toString).collect(Collectors.joining(File.pathSeparator)));
    }

    /** Returns the same command line with one more option for the JVM. */
    public static Function<Path, List<String>> withOption(String option, Function<Path, List<String>> command) {
        return properties -> {
            var words = new ArrayList<>(command.apply(properties));
            words.add(1, option);
            return words;
        };
    }

    /**
     * A small heap is enough, because records are in the page cache. The collector is that of mini-broker/config/jvm.options, but
     * only the fast JIT compiler is used: the thorough one pays off after gigabytes, on a server (see PERFORMANCE.md).
     */
    private static List<String> command(List<String> flags, List<String> program) {
        var words = Processes.java("-Xmx256m", "-XX:MaxNewSize=16m");
        words.addAll(flags);
        words.addAll(CleanStop.options());
        words.addAll(program);
        return words;
    }
}
