package brokerfromscratch.brokers;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.function.Function;
import java.util.stream.Collectors;

/** Builds the command line and the properties file that start a broker. */
public final class BrokerJar {
    private BrokerJar() {}

    /** Returns the command line of the finished broker for a given server.properties. */
    public static Function<Path, List<String>> of(Path jar) {
        return properties -> command(jvmFlags(jar), List.of("-jar", jar.toString(), properties.toString()));
    }

    /**
     * Returns the command line of a broker whose classes come from this class path. It starts more slowly, because the class data
     * archive is only for the jar.
     */
    public static Function<Path, List<String>> of(String classPath) {
        return properties -> command(List.of("-Xshare:auto"),
            List.of("-cp", classPath, "minibroker.BrokerMain", properties.toString()));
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
        var words = new ArrayList<>(List.of(Path.of(System.getProperty("java.home"), "bin", "java").toString(), "-Xmx256m",
            "-XX:+UseSerialGC", "-XX:MaxNewSize=16m", "-XX:TieredStopAtLevel=1"));
        words.addAll(flags);
        words.addAll(CleanStop.options());
        words.addAll(program);
        return words;
    }

    /** The archive contains loaded classes, so that the start is faster. A JDK that did not create the archive ignores it. */
    private static List<String> jvmFlags(Path jar) {
        var flags = new ArrayList<String>();
        var archive = jar.resolveSibling("mini-broker.jsa");
        if (Files.isRegularFile(archive)) {
            flags.addAll(List.of("-XX:SharedArchiveFile=" + archive, "-Xshare:auto", "-Xlog:cds=off", "-Xlog:cds+dynamic=off"));
        }
        return flags;
    }

    /** Writes the broker's settings. With {@code port} 0, the broker chooses a free port. Returns {@code file}. */
    public static Path writeProperties(Path file, int port, Path data) throws IOException {
        return writeProperties(file, port, data, Map.of());
    }

    static Path writeProperties(Path file, int port, Path data, Map<String, String> more) throws IOException {
        if (data.toString().contains(",")) {
            throw new BrokerFailure("log.dirs separates directories with commas, so the data cannot be in " + data);
        }
        var properties = new Properties();
        properties.setProperty("node.id", "1");
        properties.setProperty("listeners", "PLAINTEXT://127.0.0.1:" + port);
        properties.setProperty("log.dirs", data.toString());
        more.forEach(properties::setProperty);
        try (var out = Files.newOutputStream(file)) {                 // store() escapes all characters that are not ASCII
            properties.store(out, "written by the lab command at each start");
        }
        return file;
    }
}
