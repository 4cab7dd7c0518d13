package brokerfromscratch.checks.clients;

import static org.awaitility.Awaitility.await;

import brokerfromscratch.checks.clients.SecuredTarget.Login;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.regex.Pattern;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.common.TopicPartition;

/**
 * Plays the scenarios of security with one client. Each of them starts the program once, with a new topic and a {@link Login}.
 * The program writes a record and reads it. After its version, it prints one line:
 *
 * <pre>
 *   read VALUE       the first record of the topic
 *   error TEXT       what the library says
 *   skipped WHY      the library cannot log in like this
 * </pre>
 */
final class SecurityScenarios {
    private static final Duration PATIENCE = Duration.ofSeconds(60);
    private static final Outcome OK = new Outcome(Outcome.Kind.OK, "");
    private static final Pattern NO_LOGIN = Pattern.compile("(?i)error .*authenticat");
    private static final Pattern NO_ACCESS = Pattern.compile("(?i)error .*authoriz");
    /** Apache Kafka closes the connection directly after its refusal, and then this library does not learn the cause. */
    private static final Pattern DROPPED = Pattern.compile("error .*KafkaSSLTransport.*socket disconnected");

    private final Function<List<String>, ProcessBuilder> program;
    private final Path output;
    private final SecuredTarget target;

    SecurityScenarios(Function<List<String>, ProcessBuilder> program, Path folder, SecuredTarget target) {
        this.program = program;
        this.output = folder.resolve("login.out");
        this.target = target;
    }

    Outcome play(Scenario scenario) throws IOException, InterruptedException {
        if (target.admin().isEmpty()) {
            return new Outcome(Outcome.Kind.SKIPPED, "a running broker needs --command-config for this");
        }
        if (scenario == Scenario.TLS_CERTIFICATE && target.withCertificate().isEmpty()) {
            return new Outcome(Outcome.Kind.SKIPPED, "we cannot make a certificate that a running broker accepts");
        }
        var admin = target.admin().get();
        var topic = (scenario == Scenario.NO_ACL ? "not-for-" : "") + target.user + "-" + UUID.randomUUID();
        try {
            admin.createTopics(List.of(new NewTopic(topic, Optional.of(1), Optional.empty()))).all().get();
            await().atMost(PATIENCE).ignoreExceptions().until(() -> recordsIn(admin, topic) == 0);
            var outcome = judge(scenario, run(loginFor(scenario), topic, scenario.title()), recordsIn(admin, topic));
            admin.deleteTopics(List.of(topic)).all().get();
            return outcome;
        } catch (ExecutionException e) {
            return Outcome.failed("the super user cannot use the topic " + topic + ": " + e.getCause());
        }
    }

    /** Returns the name and the version of the library, if the program has printed them. */
    Optional<String> version() throws IOException {
        return target.admin().isEmpty() || !Files.exists(output) ? Optional.empty() : Files.readAllLines(output).stream()
            .filter(line -> line.startsWith("version ")).map(line -> line.substring("version ".length())).findFirst();
    }

    private Login loginFor(Scenario scenario) {
        return switch (scenario) {
            case TLS_PLAIN -> target.withPlain("");
            case WRONG_PASSWORD -> target.withPlain("-wrong");
            case SCRAM_SHA_256 -> target.withScram(256);
            case SCRAM_SHA_512 -> target.withScram(512);
            default -> target.withCertificate().orElse(target.withScram(256));
        };
    }

    /** @param stored the number of records in the topic afterwards */
    static Outcome judge(Scenario scenario, String line, long stored) {
        if (line.startsWith("skipped ")) {
            return new Outcome(Outcome.Kind.SKIPPED, line.substring("skipped ".length()));
        }
        var passed = switch (scenario) {
            case WRONG_PASSWORD -> stored == 0 && NO_LOGIN.matcher(line).lookingAt();
            case NO_ACL -> stored == 0 && NO_ACCESS.matcher(line).lookingAt();
            default -> stored == 1 && line.equals("read " + scenario.title());
        };
        if (!passed && scenario == Scenario.WRONG_PASSWORD && stored == 0 && DROPPED.matcher(line).lookingAt()) {
            return new Outcome(Outcome.Kind.SKIPPED, "kafka-python drops a response that arrives with the end of its connection");
        }
        return passed ? OK : Outcome.failed("the topic has %d records, and the program printed: %s".formatted(stored, line));
    }

    /** Returns the last line of the program. */
    private String run(Login login, String topic, String value) throws IOException, InterruptedException {
        var builder = program.apply(List.of("login", login.bootstrapServers(), topic, value)).redirectOutput(output.toFile());
        builder.environment().keySet().removeAll(List.of("KEY_FILE", "SASL_MECHANISM"));
        builder.environment().putAll(login.variables());
        var process = builder.start();
        try {
            var hasEnded = process.waitFor(PATIENCE.toSeconds(), TimeUnit.SECONDS);
            var lines = Files.readAllLines(output);
            return hasEnded && !lines.isEmpty() ? lines.get(lines.size() - 1) : "no result within " + PATIENCE.toSeconds() + " s";
        } finally {
            process.destroyForcibly().waitFor();
        }
    }

    private static long recordsIn(Admin admin, String topic) throws ExecutionException, InterruptedException {
        var partition = new TopicPartition(topic, 0);
        return admin.listOffsets(Map.of(partition, OffsetSpec.latest())).partitionResult(partition).get().offset();
    }
}
