package brokerfromscratch.lab.explore;

import brokerfromscratch.brokers.Certificates;
import brokerfromscratch.brokers.NodeSettings;
import brokerfromscratch.brokers.Security;
import brokerfromscratch.brokers.machine.OwnerOnly;
import brokerfromscratch.lab.OperatingSystem;
import brokerfromscratch.lab.Repository;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.UUID;
import java.util.function.Function;
import java.util.stream.Stream;
import picocli.CommandLine.Option;

/**
 * The option {@code --secure} of {@code lab run}: TLS, logins and ACLs on each listener. Keys and passwords are made once, and
 * kept in {@code target/secure}. Its folder {@code new} is for practising a change of the authority:
 *
 * <pre>
 *   broker.pem            a key, with a certificate from a second authority
 *   both.pem              the certificates of both authorities
 *   admin.properties      the settings of an admin who trusts both
 *   producer.properties   the same, with the retries that kafka-verifiable-producer would turn off
 * </pre>
 */
final class SecureOption {
    private static final String NODE = "node";
    private static final List<String> USERS = List.of("admin", "alice");

    @Option(names = "--secure",
        description = "Use TLS, passwords and ACLs. Writes settings for two clients to target/secure: admin can do "
            + "everything, and alice has no permissions yet. target/secure/new has a certificate from a second authority, "
            + "for chapter 27.")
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
        var security = prepare(folder);
        System.err.printf("Clients need the settings in admin.properties or alice.properties in %s. For example:%n"
            + "  %s kafka topics --list --command-config %s%n", repository.show(folder), OperatingSystem.labCommand(),
            OperatingSystem.typed(repository.show(folder.resolve("admin.properties"))));
        return file -> {
            try {
                return command.apply(secured(file, security));
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        };
    }

    /** Makes what is missing in the folder, and writes the files of the clients. Returns what the brokers need. */
    static Security prepare(Path folder) throws IOException {
        var certificates = Certificates.in(folder);
        var key = brokersKey(certificates, folder);
        var passwords = passwords(folder.resolve("passwords.properties"));
        var security = new Security("SASL_SSL").with(Security.key(certificates.authority(), key)).withPasswords(NODE, passwords)
            .with(Map.of("sasl.enabled.mechanisms", "PLAIN,SCRAM-SHA-256,SCRAM-SHA-512")).withAcls(NODE, "admin");
        for (var user : USERS) {
            writeClient(folder.resolve(user + ".properties"), certificates.authority(),
                security.login(user, passwords.get(user)));
        }
        prepareChange(folder.resolve("new"), certificates.authority(), security.login("admin", passwords.get("admin")));
        return security;
    }

    private static void prepareChange(Path folder, Path oldAuthority, Map<String, String> login) throws IOException {
        var certificates = Certificates.in(folder, "New authority");
        brokersKey(certificates, folder);
        var both = OwnerOnly.write(folder.resolve("both.pem"),
            Files.readString(oldAuthority) + Files.readString(certificates.authority()));
        writeClient(folder.resolve("admin.properties"), both, login);
        var producer = new TreeMap<>(login);
        producer.putAll(Map.of("retries", "" + Integer.MAX_VALUE, "enable.idempotence", "true"));
        writeClient(folder.resolve("producer.properties"), both, producer);
    }

    private static Path brokersKey(Certificates certificates, Path folder) throws IOException {
        var key = folder.resolve("broker.pem");
        return Files.exists(key) ? key : certificates.issue("broker", "ip:127.0.0.1", "dns:localhost");
    }

    private static void writeClient(Path file, Path trusted, Map<String, String> settings) throws IOException {
        var client = Security.trust(trusted);
        client.putAll(settings);
        OwnerOnly.write(file, client, "lab run --secure replaces this file at each start, so make your changes in a copy");
    }

    private static Map<String, String> passwords(Path file) throws IOException {
        var passwords = Files.exists(file) ? NodeSettings.read(file).toMap() : new TreeMap<String, String>();
        Stream.concat(Stream.of(NODE), USERS.stream()).forEach(user -> passwords.putIfAbsent(user, UUID.randomUUID().toString()));
        OwnerOnly.write(file, passwords, "the users of lab run --secure");
        return passwords;
    }

    /** Replaces the file itself, so that a broker that is started again by hand is secured, too. */
    static Path secured(Path file, Security security) throws IOException {
        return OwnerOnly.write(file, security.applyTo(NodeSettings.read(file)).toMap(), NodeSettings.REWRITTEN);
    }
}
