package brokerfromscratch.lab.author;

import brokerfromscratch.lab.Repository;
import brokerfromscratch.lab.WrongUse;
import brokerfromscratch.lab.course.LabProgram;
import brokerfromscratch.lab.explore.KafkaLibs;
import brokerfromscratch.lab.main.AuthorTool;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Starts the program that tries the client libraries of other people. It belongs to the checks of the broker. */
@Command(name = "clients", description = {"Runs the same scenarios with each client library, and prints a table.",
    "A client whose tool or registry is missing is \"not run\". The exit code is 1 if any scenario fails."})
public final class ClientsCommand implements AuthorTool {
    private static final String PACKAGE = "brokerfromscratch.checks.clients";

    @Parameters(paramLabel = "NAME", arity = "0..*", description = "Clients, for example kafkajs (default: all).")
    private List<String> names = List.of();

    @Option(names = "--against", paramLabel = "HOST:PORT", description = "Use this running broker instead of ours.")
    private String against;

    @Option(names = "--apache", paramLabel = "DIR",
        description = "Run the scenarios on Apache Kafka, to test the scenarios themselves. DIR contains its jars.")
    private Path apache;

    @Option(names = "--security", description = "Run only the scenarios of TLS, logins and ACLs.")
    private boolean security;

    @Option(names = "--command-config", paramLabel = "FILE", description = "With --against: run only these scenarios, and "
        + "prepare them as the super user in this file, such as target/secure/admin.properties.")
    private Path commandConfig;

    @Option(names = "--write", description = "Write the table to mini-broker/CLIENTS.md.")
    private boolean write;

    @Override
    public Integer call() throws IOException, InterruptedException {
        if (against != null && apache != null) {
            throw new WrongUse("--against and --apache cannot be used together");
        }
        if (commandConfig != null && against == null) {
            throw new WrongUse("--command-config is for a running broker, so add --against HOST:PORT");
        }
        if (security && (write || against != null && commandConfig == null)) {
            throw new WrongUse(write ? "--write needs all scenarios, so omit --security"
                : "--security with --against needs the settings of a super user, so add --command-config FILE");
        }
        if (write && !(names.isEmpty() && against == null && apache == null)) {
            throw new WrongUse("--write needs all clients and our own broker, so omit NAME, --against and --apache");
        }
        var repository = Repository.ofThisCommand();
        var program = LabProgram.compile(repository, "clients", repository.root().resolve("labs/tools/broker-checks")
            .resolve("src/test/java/" + PACKAGE.replace('.', '/'))).with("-Dlab.root=" + repository.root())
            .with("-Dwrite=" + write).with("-Dsecurity=" + (security || commandConfig != null));
        if (commandConfig != null) {
            program.with("-Dcommand.config=" + commandConfig.toAbsolutePath());
        }
        if (against != null) {
            program.with("-Dagainst=" + against);
        }
        if (apache != null) {
            program.with("-Dapache.kafka.libs=" + KafkaLibs.in(repository, apache).folder());
        }
        return program.run(PACKAGE + ".AllClients", names);
    }
}
