package brokerfromscratch.brokers.machine;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** The {@link AotCache} of the large broker. */
public final class BrokerCache {
    private BrokerCache() {}

    /** Maven calls this with the broker's jar, which doesn't exist yet if it only compiles. */
    public static void main(String[] arguments) {
        var jar = Path.of(arguments[0]).normalize();
        try {
            if (Files.exists(jar)) {
                makeBeside(jar);
            }
        } catch (IOException e) {
            System.out.println("The broker will start more slowly, because its cache can't be replaced: " + e);
        }
    }

    public static AotCache beside(Path jar) {
        return new AotCache(jar.resolveSibling("mini-broker.aot"), List.of(jar));
    }

    public static void makeBeside(Path jar) throws IOException {
        make(beside(jar), Processes.java("-Xmx256m"));
    }

    /** Makes a cache for JVMs that have other options. Its only jar is the broker's. */
    public static void make(AotCache cache, List<String> java) throws IOException {
        var quiet = new ArrayList<>(java);
        quiet.add("-Dorg.slf4j.simpleLogger.defaultLogLevel=warn");
        cache.make(quiet, "minibroker.BrokerMain", "--rehearse");
    }
}
