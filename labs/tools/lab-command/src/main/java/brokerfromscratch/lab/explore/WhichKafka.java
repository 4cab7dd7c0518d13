package brokerfromscratch.lab.explore;

import brokerfromscratch.lab.Repository;
import brokerfromscratch.lab.Terminal;
import java.io.IOException;
import java.nio.file.Path;
import picocli.CommandLine.Option;

/** The options of commands that need Apache Kafka's jars. */
public final class WhichKafka {
    @Option(names = "--yes", description = "Download Apache Kafka's jars without asking, if they are missing.")
    private boolean yes;

    @Option(names = "--libs", paramLabel = "DIR", description = "Use Apache Kafka's jars in this folder; download nothing.")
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
