package brokerfromscratch.lab.explore;

import brokerfromscratch.lab.Repository;
import brokerfromscratch.lab.Terminal;
import java.io.IOException;
import java.nio.file.Path;
import picocli.CommandLine.Option;

/** The options of commands that need Apache Kafka's jars. */
public final class WhichKafka {
    @Option(names = "--yes", description = "If Apache Kafka's jars are missing, download them without asking.")
    private boolean yes;

    @Option(names = "--libs", paramLabel = "DIR", description = "Use the Apache Kafka jars in this folder instead of "
            + "downloading them.")
    private Path named;

    /** Returns the jars. If they are missing, it asks the user whether to download them. */
    public KafkaLibs libs(Repository repository, Terminal terminal) throws IOException, InterruptedException {
        if (named != null) {
            return KafkaLibs.in(repository, named);
        }
        var libs = KafkaLibs.of(repository);
        if (!libs.exist()) {
            libs.download(yes, terminal);
        }
        return libs;
    }
}
