package brokerfromscratch.testkit;

import brokerfromscratch.brokers.Broker;
import brokerfromscratch.brokers.BrokerCluster;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * One node of Apache Kafka, with id 1, that is both broker and controller. The checks run on it to prove that they are
 * right. Its jars (kafka_2.13 and all its dependencies) are not part of this project. They must be in the folder that the
 * system property {@code apache.kafka.libs} names.
 */
public final class ApacheCluster extends OneProcessCluster {
    private ApacheCluster(DataFolder folder, List<Integer> ports, Map<String, String> settings) {
        super(folder, new Broker(folder.path(), properties -> command(folder, ports.get(0), properties),
                withOurs(settings, ports)));
    }

    /** Formats a data folder and starts a node on it, with these settings of server.properties. */
    public static ApacheCluster start(Map<String, String> settings) {
        try {
            var cluster = new ApacheCluster(DataFolder.create(), BrokerCluster.freePorts(2), settings);
            cluster.begin();
            return cluster;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Returns the folder with Kafka's jars as a class path. */
    public static String classPath() {
        var libs = System.getProperty("apache.kafka.libs");
        if (libs == null) {
            throw new IllegalStateException("the jars of Apache Kafka are missing: set -Dapache.kafka.libs=FOLDER");
        }
        return Path.of(libs).toAbsolutePath() + "/*";
    }

    /** @param ports for clients, and for the controller. They are in the settings of the voters, so Kafka cannot choose them */
    private static Map<String, String> withOurs(Map<String, String> settings, List<Integer> ports) {
        var all = new HashMap<>(Map.of(
                "process.roles", "broker,controller",
                "controller.quorum.voters", BROKER_ID + "@127.0.0.1:" + ports.get(1),
                "listeners", "PLAINTEXT://127.0.0.1:" + ports.get(0) + ",CONTROLLER://127.0.0.1:" + ports.get(1),
                "controller.listener.names", "CONTROLLER",
                "listener.security.protocol.map", "PLAINTEXT:PLAINTEXT,CONTROLLER:PLAINTEXT",
                "offsets.topic.replication.factor", "1",
                "transaction.state.log.replication.factor", "1",
                "transaction.state.log.min.isr", "1"));
        all.putAll(settings);
        return all;
    }

    /** Returns the command line of the broker. Kafka needs a data folder that was formatted with the same settings. */
    static List<String> command(DataFolder folder, int port, Path properties) {
        try {
            if (!Files.exists(folder.data().resolve("meta.properties"))) {
                Files.write(folder.path().resolve("log4j2.properties"), logging(port));
                format(folder, properties);
            }
            return kafka(folder, "kafka.Kafka", properties.toString());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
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

    private static void format(DataFolder folder, Path properties) throws IOException {
        var log = folder.path().resolve("format.log");
        var tool = new ProcessBuilder(kafka(folder, "kafka.tools.StorageTool", "format", "-t", "AAAAAAAAAAAAAAAAAAAAAQ", "-c",
                properties.toString())).redirectErrorStream(true).redirectOutput(log.toFile()).start();
        if (tool.onExit().join().exitValue() != 0) {
            throw new IllegalStateException("Kafka's data folder could not be formatted:\n" + Files.readString(log));
        }
    }

    private static List<String> kafka(DataFolder folder, String... mainAndArguments) {
        var command = new ArrayList<>(List.of(Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-Xmx512m", "-XX:+UseSerialGC", "-XX:TieredStopAtLevel=1",
                "-Duser.language=", "-Duser.region=",           // it names its files with the digits of the user's language
                "-Dlog4j2.configurationFile=" + folder.path().resolve("log4j2.properties"), "-cp", classPath()));
        command.addAll(Arrays.asList(mainAndArguments));
        return command;
    }
}
