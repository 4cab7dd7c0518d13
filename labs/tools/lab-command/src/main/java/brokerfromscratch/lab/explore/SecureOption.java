package brokerfromscratch.lab.explore;

import brokerfromscratch.brokers.Certificates;
import brokerfromscratch.brokers.OwnerOnly;
import brokerfromscratch.lab.OperatingSystem;
import brokerfromscratch.lab.Repository;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.TreeMap;
import java.util.UUID;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import picocli.CommandLine.Option;

/**
 * The option {@code --secure} of {@code lab run}: TLS, logins and ACLs on each listener. Keys and passwords are made once, and
 * kept in {@code target/secure}.
 */
final class SecureOption {
    private static final String MODULE = "org.apache.kafka.common.security.plain.PlainLoginModule required";
    private static final String NODE = "node";
    private static final List<String> USERS = List.of("admin", "alice");

    @Option(names = "--secure",
        description = "Use TLS, passwords and ACLs. Writes the settings of two clients to target/secure: admin may do "
            + "everything, and alice nothing yet.")
    private boolean secure;

    boolean isOn() {
        return secure;
    }

    /** Returns a command that adds the settings of security to the broker's file before each start. */
    Function<Path, List<String>> addedTo(Function<Path, List<String>> command, Repository repository) throws IOException {
        if (!secure) {
            return command;
        }
        var folder = repository.root().resolve("target/secure");
        var settings = prepare(folder);
        System.err.printf("Clients need the settings in admin.properties or alice.properties in %s. For example:%n"
            + "  %s kafka topics --list --command-config %s%n", repository.show(folder), OperatingSystem.labCommand(),
            OperatingSystem.typed(repository.show(folder.resolve("admin.properties"))));
        return file -> {
            try {
                return command.apply(secured(file, settings));
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        };
    }

    /** Makes what is missing in the folder, and writes the files of the clients. Returns the settings for the brokers. */
    static Map<String, String> prepare(Path folder) throws IOException {
        var certificates = Certificates.in(folder);
        var key = folder.resolve("broker.pem");
        if (!Files.exists(key)) {
            certificates.issue("broker", "ip:127.0.0.1", "dns:localhost");
        }
        var passwords = passwords(folder.resolve("passwords.properties"));
        var trust = Map.of("ssl.truststore.type", "PEM", "ssl.truststore.location", certificates.authority().toString());
        for (var user : USERS) {
            var client = new TreeMap<>(trust);
            client.putAll(Map.of("security.protocol", "SASL_SSL", "sasl.mechanism", "PLAIN",
                "sasl.jaas.config", login(user, passwords, List.of())));
            OwnerOnly.write(folder.resolve(user + ".properties"), client, "for the clients of lab run --secure");
        }
        var broker = new TreeMap<>(trust);
        broker.putAll(Map.of("ssl.keystore.type", "PEM", "ssl.keystore.location", key.toString(),
            "listener.security.protocol.map", "SASL_SSL:SASL_SSL,CONTROLLER:SASL_SSL",
            "sasl.enabled.mechanisms", "PLAIN,SCRAM-SHA-256,SCRAM-SHA-512",
            "sasl.mechanism.inter.broker.protocol", "PLAIN", "sasl.mechanism.controller.protocol", "PLAIN",
            "sasl.jaas.config", login(NODE, passwords, passwords.keySet()),
            "authorizer.class.name", "org.apache.kafka.metadata.authorizer.StandardAuthorizer",
            "super.users", "User:" + NODE + ";User:admin"));
        return broker;
    }

    private static Map<String, String> passwords(Path file) throws IOException {
        var passwords = Files.exists(file) ? read(file) : new TreeMap<String, String>();
        Stream.concat(Stream.of(NODE), USERS.stream()).forEach(user -> passwords.putIfAbsent(user, UUID.randomUUID().toString()));
        OwnerOnly.write(file, passwords, "the users of lab run --secure");
        return passwords;
    }

    /** @param accepted the users who can log in at a broker with this setting */
    private static String login(String user, Map<String, String> passwords, Collection<String> accepted) {
        return "%s username=\"%s\" password=\"%s\"%s;".formatted(MODULE, user, passwords.get(user), accepted.stream()
            .map(each -> " user_%s=\"%s\"".formatted(each, passwords.get(each))).collect(Collectors.joining()));
    }

    /** Replaces the file itself, so that a broker that is started again by hand is secured, too. */
    static Path secured(Path file, Map<String, String> security) throws IOException {
        var settings = read(file);
        settings.putAll(security);
        settings.put("listeners", settings.get("listeners").replace("PLAINTEXT://", "SASL_SSL://"));
        return OwnerOnly.write(file, settings, "written by the lab command at each start");
    }

    private static Map<String, String> read(Path file) throws IOException {
        var properties = new Properties();
        try (var in = Files.newInputStream(file)) {
            properties.load(in);
        }
        var settings = new TreeMap<String, String>();
        properties.stringPropertyNames().forEach(name -> settings.put(name, properties.getProperty(name)));
        return settings;
    }
}
