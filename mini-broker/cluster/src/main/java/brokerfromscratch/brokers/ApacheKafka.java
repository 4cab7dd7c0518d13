package brokerfromscratch.brokers;

import brokerfromscratch.brokers.machine.BrokerFailure;
import brokerfromscratch.brokers.machine.Processes;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.function.Function;

/** Builds the command line that starts Apache Kafka as a {@code Broker}. */
public final class ApacheKafka {
    public static final String CLUSTER_ID = "AAAAAAAAAAAAAAAAAAAAAQ";
    private static final String LOGGING = "log4j2.properties";

    private ApacheKafka() {}

    /** Returns the command line for a given server.properties, whose first listener is for clients and has a fixed port. */
    public static Function<Path, List<String>> of(String classPath) {
        return properties -> {
            try {
                prepare(classPath, properties);
                return java(classPath, properties, "kafka.Kafka", properties.toString());
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        };
    }

    /** Returns whether Apache Kafka has run in the folder of a {@code Broker}. */
    public static boolean hasUsed(Path folder) {
        return Files.exists(folder.resolve(LOGGING));
    }

    /** Kafka keeps the state of share groups in a topic, which by default it can't create with fewer than three nodes. */
    static Map<String, String> shareStateOn(int nodes) {
        return nodes >= BrokerCluster.THREE ? Map.of() : Map.of("share.coordinator.state.topic.replication.factor", "1",
            "share.coordinator.state.topic.min.isr", "1");
    }

    /** Kafka needs a data folder that was formatted with the same settings. */
    private static void prepare(String classPath, Path properties) throws IOException {
        var settings = NodeSettings.read(properties);
        Files.write(properties.resolveSibling(LOGGING), logging(settings.port()));
        if (!Files.exists(Path.of(settings.toMap().get("log.dirs"), "meta.properties"))) {
            format(classPath, properties);
        }
    }

    /** The log goes to standard error. Standard output gets the same line as from mini-broker. */
    private static List<String> logging(int port) {
        return List.of(
            "appender.log.type=Console", "appender.log.name=log", "appender.log.target=SYSTEM_ERR",
            "appender.log.layout.type=PatternLayout", "appender.log.layout.pattern=%d{HH:mm:ss.SSS} %p %c{1}: %m%n",
            "rootLogger.level=WARN", "rootLogger.appenderRef.log.ref=log",
            "appender.ready.type=Console", "appender.ready.name=ready",
            "appender.ready.layout.type=PatternLayout", "appender.ready.layout.pattern=ready: 127.0.0.1:" + port + "%n",
            "appender.ready.filter.started.type=RegexFilter", "appender.ready.filter.started.regex=.*Kafka Server started.*",
            "logger.server.name=kafka.server.KafkaRaftServer", "logger.server.level=INFO",
            "logger.server.appenderRef.ready.ref=ready");
    }

    private static void format(String classPath, Path properties) throws IOException {
        var tool = Processes.run(java(classPath, properties, "kafka.tools.StorageTool", "format", "-t", CLUSTER_ID, "-c",
            properties.toString()));
        if (tool.exitCode() != 0) {
            throw new BrokerFailure("Kafka's data folder could not be formatted:\n" + tool.output());
        }
    }

    private static List<String> java(String classPath, Path properties, String... mainAndArguments) {
        var command = Processes.java("-Xmx512m",
            "-Duser.language=", "-Duser.region=",           // it names its files with the digits of the user's language
            "-Dlog4j2.configurationFile=" + properties.resolveSibling(LOGGING), "-cp", classPath);
        command.addAll(List.of(mainAndArguments));
        return command;
    }
}
