package brokerfromscratch.lab.explore;

import brokerfromscratch.lab.ChildProcess;
import brokerfromscratch.lab.OperatingSystem;
import brokerfromscratch.lab.Repository;
import brokerfromscratch.lab.Terminal;
import brokerfromscratch.lab.WrongUse;
import java.io.IOException;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** Runs Apache Kafka's own tools with any broker. */
@Command(name = "kafka", description = {
    "Starts one of Apache Kafka's own tools. Without a name, it lists them.",
    "The tool uses the broker at 127.0.0.1:9092, or the cluster of a running incident, unless you set --bootstrap-server.",
    "Options after the name are passed to the tool. Options for this command must come before the name."})
public final class KafkaCommand implements Callable<Integer> {
    private static final String BROKER = "127.0.0.1:9092";

    @Mixin
    private WhichKafka kafka = new WhichKafka();

    @Parameters(arity = "0..*", paramLabel = "TOOL",
        description = "The tool's name, with or without the kafka- prefix, and its arguments.")
    private List<String> words = List.of();

    @Override
    public Integer call() throws IOException, InterruptedException {
        var terminal = Terminal.ofThisProcess();
        if (words.isEmpty()) {
            list(terminal);
            return 0;
        }
        var tool = KafkaTool.named(words.get(0)).orElseThrow(() -> new WrongUse("'%s' is not a known tool. %s"
            .formatted(words.get(0), "For a list: " + OperatingSystem.labCommand() + " kafka")));
        var given = words.subList(1, words.size());
        var incident = IncidentFolder.of(Repository.ofThisCommand()).bootstrapServers();
        var arguments = tool.arguments(given, incident.orElse(BROKER));
        if (!arguments.equals(given) && incident.isPresent()) {
            System.err.println("(using the cluster of the running incident)");
        } else if (!arguments.equals(given)) {
            LookCommand.requireListener(BROKER, "--bootstrap-server");       // a tool would retry for a minute
        }
        var libs = kafka.libs(Repository.ofThisCommand(), terminal);
        var command = ChildProcess.java(libs.classPath(), List.of("-Dlog4j2.level=ERROR"), tool.main, arguments);
        return ChildProcess.runInteractive(command);
    }

    private static void list(Terminal terminal) {
        terminal.say("Apache Kafka's own tools. They work with any Kafka broker, and Kafka's manual describes their options:");
        terminal.say("");
        for (var tool : KafkaTool.values()) {
            terminal.say("  %-28s %s", tool.title(), tool.about);
        }
        terminal.say("");
        terminal.say("For example: %s kafka topics --create --topic readings --partitions 2", OperatingSystem.labCommand());
    }
}
