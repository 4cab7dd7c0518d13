package brokerfromscratch.checks.clients;

import brokerfromscratch.brokers.machine.Processes;
import java.io.File;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Collectors;

/**
 * A client library, and how its program is prepared and started. All commands run in {@code target/clients/NAME}, which contains
 * a copy of {@code mini-broker/clients/NAME}.
 *
 * @param fetch commands that may need a package registry; if one fails, the client is "not run"
 * @param build commands that need no registry; if one fails, the whole run fails
 * @param run   starts the program, given that folder; its arguments come from {@link ClientRun}
 */
record ClientProgram(String name, List<List<String>> fetch, List<List<String>> build, Function<Path, List<String>> run) {
    private static final boolean WINDOWS = File.separatorChar == '\\';
    private static final String BROKER_JAR = "../../../mini-broker/target/mini-broker.jar";          // has kafka-clients in it

    static final List<ClientProgram> ALL = List.of(
        new ClientProgram("kafka-clients", List.of(),
            List.of(List.of(Processes.jdk("javac"), "-cp", BROKER_JAR, "Scenarios.java", "Login.java")),
            folder -> List.of(Processes.jdk("java"), "-XX:TieredStopAtLevel=1", "-XX:+UseSerialGC",
                "-Dorg.slf4j.simpleLogger.defaultLogLevel=off", "-cp", "." + File.pathSeparator + BROKER_JAR, "Scenarios")),
        new ClientProgram("kcat", List.of(List.of("kcat", "-V")), List.of(), folder -> List.of("bash", "scenarios.sh")),
        inPython("confluent-kafka"),
        inPython("kafka-python"),
        inPython("aiokafka"),
        inGo("franz-go"),
        inGo("sarama"),
        inGo("kafka-go"),
        new ClientProgram("kafkajs", List.of(List.of(npm(), "ci", "--ignore-scripts", "--no-audit", "--no-fund")), List.of(),
            folder -> List.of("node", "scenarios.js")));

    private static ClientProgram inPython(String name) {
        var install = List.of(inVenv("python"), "-m", "pip", "install", "-q", "--disable-pip-version-check", "--no-cache-dir",
            "-r", "requirements.txt");
        return new ClientProgram(name, List.of(List.of(python(), "-m", "venv", "venv"), install), List.of(),
            folder -> List.of(folder.resolve(inVenv("python")).toString(), "scenarios.py"));
    }

    private static ClientProgram inGo(String name) {
        return new ClientProgram(name, List.of(List.of("go", "mod", "download")),
            List.of(List.of("go", "build", "-o", "scenarios.exe", ".")),
            folder -> List.of(folder.resolve("scenarios.exe").toString()));
    }

    /** Returns the clients with these names, or all clients if there are no names. */
    static List<ClientProgram> named(List<String> names) {
        for (var name : names) {
            if (ALL.stream().noneMatch(client -> client.name().equals(name))) {
                throw new IllegalArgumentException("there is no client '" + name + "'. The clients are: "
                    + ALL.stream().map(ClientProgram::name).collect(Collectors.joining(", ")));
            }
        }
        return ALL.stream().filter(client -> names.isEmpty() || names.contains(client.name())).toList();
    }

    /** Returns whether the library can be a member with {@code group.protocol=consumer}. */
    boolean hasConsumerProtocol() {
        return List.of("kafka-clients", "confluent-kafka", "franz-go").contains(name);
    }

    /** Returns whether the library can be a member of a share group. */
    boolean hasShareConsumer() {
        return List.of("kafka-clients", "confluent-kafka", "franz-go").contains(name);
    }

    Path source(Path repository) {
        return repository.resolve("mini-broker/clients").resolve(name);
    }

    /** Environment variables that make the package managers quiet and keep their downloads below {@code target/clients}. */
    static Map<String, String> environment(Path workshop) {
        return Map.of("npm_config_cache", workshop.resolve("npm-cache").toString(), "npm_config_update_notifier", "false",
            "npm_config_engine_strict", "true",
            "GOPATH", workshop.resolve("go").toString(), "GOCACHE", workshop.resolve("go-build").toString(),
            "GOFLAGS", "-modcacherw -mod=readonly", "GOTOOLCHAIN", "local",
            "KAFKAJS_NO_PARTITIONER_WARNING", "1");
    }

    private static String python() {
        return WINDOWS ? "python" : "python3";
    }

    private static String npm() {
        return WINDOWS ? "npm.cmd" : "npm";
    }

    private static String inVenv(String program) {
        return WINDOWS ? "venv/Scripts/" + program + ".exe" : "venv/bin/" + program;
    }
}
