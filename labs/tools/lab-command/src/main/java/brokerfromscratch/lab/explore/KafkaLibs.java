package brokerfromscratch.lab.explore;

import brokerfromscratch.brokers.machine.BrokerFailure;
import brokerfromscratch.brokers.machine.Maven;
import brokerfromscratch.lab.Folders;
import brokerfromscratch.lab.LabException;
import brokerfromscratch.lab.Repository;
import brokerfromscratch.lab.Terminal;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;
import org.apache.kafka.common.utils.internals.AppInfoParser;

/**
 * The jars of Apache Kafka's broker and tools. Maven downloads them when they are needed for the first time, after asking the
 * user. Or the user names a folder.
 */
public record KafkaLibs(Repository repository, Path folder) {
    /** Measured with an empty local repository: 56 MB of jars, and the Maven plugins that download them. */
    private static final int MEGABYTES = 70;

    private static final Pattern BROKER = Pattern.compile("kafka_2\\.13-(\\d[\\w.-]*)\\.jar");

    /** The jars that this command downloads. They have the same version as our kafka-clients. */
    public static KafkaLibs of(Repository repository) {
        return new KafkaLibs(repository, repository.root().resolve("target/lab/kafka-" + AppInfoParser.getVersion()));
    }

    /** A folder with Kafka's jars, for example {@code libs} in Kafka's distribution. */
    public static KafkaLibs in(Repository repository, Path folder) {
        var libs = new KafkaLibs(repository, folder.toAbsolutePath().normalize());
        if (libs.brokersJar() == null) {
            throw new LabException("there is no kafka_2.13-VERSION.jar in " + folder + ", so Apache Kafka's jars are not there");
        }
        return libs;
    }

    /** {@code folder/*}: all jars in it, as a class path takes them. No Path, because on Windows none may have a star. */
    public String classPath() {
        return folder() + File.separator + "*";
    }

    /** {@code 4.4.0}. */
    public String version() {
        var broker = BROKER.matcher(String.valueOf(brokersJar()));
        return broker.matches() ? broker.group(1) : "of an unknown version";
    }

    private String brokersJar() {
        var names = folder.toFile().list();                     // null if there is no such folder
        return names == null ? null
            : List.of(names).stream().filter(name -> BROKER.matcher(name).matches()).findFirst().orElse(null);
    }

    boolean exist() {
        return Files.isDirectory(folder());
    }

    /** @param agreed do not ask the user */
    void download(boolean agreed, Terminal terminal) throws IOException, InterruptedException {
        terminal.say("Apache Kafka's jars are missing. Maven will download them (up to %d MB) to %s. This happens only once.",
            MEGABYTES, repository.show(folder));
        if (!agreed && !agrees(terminal)) {
            throw new LabException("nothing was downloaded. Use --yes to download the jars without being "
                + "asked, or --libs DIR if you already have them");
        }
        terminal.say("This can take a few minutes ...");
        // So the folder never has only some of the jars, even if another terminal downloads them at the same time.
        var fresh = folder.resolveSibling(folder.getFileName() + ".new-" + ProcessHandle.current().pid());
        Folders.delete(fresh);
        try {
            new Maven(repository.root(), "kafka").run("download them", "-f", "mini-broker/bench/kafka-pom.xml",
                "dependency:copy-dependencies", "-DincludeScope=runtime", "-DoutputDirectory=" + fresh);
        } catch (BrokerFailure e) {
            Folders.deleteIfPossible(fresh);
            throw e;
        }
        if (exist()) {
            Folders.deleteIfPossible(fresh);
        } else {
            Files.move(fresh, folder);
        }
        terminal.say("Done.");
    }

    private static boolean agrees(Terminal terminal) {
        var answer = terminal.isInteractive() ? terminal.ask("Download them now? (y/n)") : null;
        return answer != null && answer.toLowerCase(Locale.ROOT).startsWith("y");
    }
}
