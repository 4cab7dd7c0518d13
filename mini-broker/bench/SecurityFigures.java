import java.io.DataInputStream;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.KeyStore;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.stream.IntStream;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManagerFactory;
import javax.security.auth.callback.Callback;
import javax.security.auth.callback.NameCallback;
import javax.security.auth.callback.PasswordCallback;
import javax.security.sasl.Sasl;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.ScramCredentialInfo;
import org.apache.kafka.clients.admin.ScramMechanism;
import org.apache.kafka.clients.admin.UserScramCredentialUpsertion;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.message.ApiVersionsRequestData;
import org.apache.kafka.common.message.SaslAuthenticateRequestData;
import org.apache.kafka.common.message.SaslHandshakeRequestData;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.AbstractRequest;
import org.apache.kafka.common.requests.AbstractResponse;
import org.apache.kafka.common.requests.ApiVersionsRequest;
import org.apache.kafka.common.requests.RequestHeader;
import org.apache.kafka.common.requests.SaslAuthenticateRequest;
import org.apache.kafka.common.requests.SaslAuthenticateResponse;
import org.apache.kafka.common.requests.SaslHandshakeRequest;
import org.apache.kafka.common.security.scram.internals.ScramSaslClientProvider;
import org.apache.kafka.common.serialization.ByteArrayDeserializer;
import org.apache.kafka.common.serialization.ByteArraySerializer;

/**
 * What security costs. Starts one broker for each driver, and lets all of them do the same work in turns, so that a slow stretch
 * of the machine falls on all. Prints each figure to standard error, and at the end the medians of the second half of the rounds.
 *
 * <pre>java -cp 'CLASSES:LIBS/*' SecurityFigures SASL_SSL|PLAINTEXT SCRATCH BASEPORT ROUNDS DRIVER[=JAR]...</pre>
 *
 * <p>JAR becomes the driver's MINI_BROKER_JAR, so two builds can be compared. With PLAINTEXT, no setting of security is set.
 */
public final class SecurityFigures {
    private static final int PARTITIONS = 6;
    private static final int RECORD_BYTES = 1024;
    private static final int RECORDS = 256 << 10;
    private static final double GIB = (double) RECORDS * RECORD_BYTES / (1 << 30);
    private static final int LOGIN_THREADS = 4;
    private static final Duration LOGIN_TIME = Duration.ofMillis(1500);
    private static final String PASSWORD = "for-a-benchmark";
    private static final String KAFKA = "org.apache.kafka.common.security.";
    private static final String JAAS = KAFKA + "plain.PlainLoginModule required "
            + "username=\"admin\" password=\"%1$s\" user_admin=\"%1$s\";".formatted(PASSWORD);

    private record Broker(String name, int port, Process process) {
        double cpuSeconds() {
            return process.info().totalCpuDuration().orElseThrow().toNanos() / 1e9;
        }
    }

    private static final Map<String, Map<String, List<Double>>> FIGURES = new LinkedHashMap<>();     // by figure and broker
    private static Path keys;                                   // null without security

    public static void main(String[] args) throws Exception {
        var scratch = Files.createTempDirectory(Files.createDirectories(Path.of(args[1])), "security").toAbsolutePath();
        keys = args[0].equals("SASL_SSL") ? newKeys(scratch.resolve("keys.p12")) : null;
        var brokers = new ArrayList<Broker>();
        Runtime.getRuntime().addShutdownHook(new Thread(() -> brokers.forEach(broker -> broker.process().destroyForcibly())));
        for (int i = 4; i < args.length; i++) {
            brokers.add(start(args[i], scratch.resolve("broker-" + brokers.size()), Integer.parseInt(args[2]) + brokers.size()));
        }
        for (int round = 0; round < Integer.parseInt(args[3]); round++) {
            for (int i = 0; i < brokers.size(); i++) {
                play(brokers.get((round + i) % brokers.size()), round);
            }
        }
        FIGURES.forEach((figure, byBroker) -> byBroker.forEach((broker, all) -> {
            var warm = all.subList(all.size() / 2, all.size()).stream().sorted().toList();
            var median = (warm.get(warm.size() / 2) + warm.get((warm.size() - 1) / 2)) / 2;
            System.out.printf("%-44s %8.2f  (%.2f to %.2f)  %s%n", figure, median,
                    warm.get(0), warm.get(warm.size() - 1), broker);
        }));
        System.exit(0);
    }

    private static void play(Broker broker, int round) throws Exception {
        var topic = "round-" + round;
        try (var admin = Admin.create(client(broker, Map.of()))) {
            admin.createTopics(List.of(new NewTopic(topic, PARTITIONS, (short) 1))).all().get();
            if (keys != null && round == 0) {
                admin.alterUserScramCredentials(List.of(new UserScramCredentialUpsertion("admin",
                        new ScramCredentialInfo(ScramMechanism.SCRAM_SHA_256, 4096), PASSWORD))).all().get();
            }
            var before = broker.cpuSeconds();
            write(broker, topic);
            var between = broker.cpuSeconds();
            read(broker, topic);
            note("CPU seconds per GiB read", broker, (broker.cpuSeconds() - between) / GIB);
            note("CPU seconds per GiB written", broker, (between - before) / GIB);
            for (var mechanism : keys == null ? List.<String>of() : List.of("PLAIN", "SCRAM-SHA-256")) {
                logins(broker, mechanism);
            }
            admin.deleteTopics(List.of(topic)).all().get();
        }
    }

    private static void note(String figure, Broker broker, double value) {
        System.err.printf("%s: %.2f, %s%n", figure, value, broker.name());
        FIGURES.computeIfAbsent(figure, key -> new LinkedHashMap<>())
                .computeIfAbsent(broker.name(), key -> new ArrayList<>()).add(value);
    }

    // ---- records ----

    private static void write(Broker broker, String topic) throws Exception {
        var value = new byte[RECORD_BYTES];
        try (var producer = new KafkaProducer<>(client(broker, Map.of("batch.size", 65_536, "linger.ms", 5)),
                new ByteArraySerializer(), new ByteArraySerializer())) {
            for (int i = 0; i < RECORDS; i++) {
                producer.send(new ProducerRecord<>(topic, i % PARTITIONS, null, value));
            }
        }
    }

    private static void read(Broker broker, String topic) {
        try (var consumer = new KafkaConsumer<>(client(broker, Map.of("auto.offset.reset", "earliest", "fetch.max.wait.ms", 20)),
                new ByteArrayDeserializer(), new ByteArrayDeserializer())) {
            consumer.assign(IntStream.range(0, PARTITIONS).mapToObj(number -> new TopicPartition(topic, number)).toList());
            for (int missing = RECORDS; missing > 0;) {
                var count = consumer.poll(Duration.ofSeconds(30)).count();
                if (count == 0) {
                    throw new IllegalStateException(missing + " records are missing at " + broker.name());
                }
                missing -= count;
            }
        }
    }

    private static Map<String, Object> client(Broker broker, Map<String, Object> more) {
        var settings = new HashMap<>(more);
        settings.put("bootstrap.servers", "127.0.0.1:" + broker.port());
        if (keys != null) {
            settings.putAll(Map.of("security.protocol", "SASL_SSL", "sasl.mechanism", "PLAIN", "sasl.jaas.config", JAAS,
                    "ssl.truststore.type", "PKCS12", "ssl.truststore.location", keys.toString(),
                    "ssl.truststore.password", PASSWORD));
        }
        return settings;
    }

    // ---- logins ----

    private static void logins(Broker broker, String mechanism) throws Exception {
        ScramSaslClientProvider.initialize();
        var trust = TrustManagerFactory.getInstance("PKIX");
        trust.init(KeyStore.getInstance(keys.toFile(), PASSWORD.toCharArray()));
        var before = broker.cpuSeconds();
        var began = System.nanoTime();
        Callable<Integer> loop = () -> {
            var count = 0;
            for (; System.nanoTime() - began < LOGIN_TIME.toNanos(); count++) {
                logIn(broker, trust, mechanism);
            }
            return count;
        };
        var threads = Executors.newFixedThreadPool(LOGIN_THREADS);
        var count = 0;
        try {
            for (Future<Integer> each : threads.invokeAll(Collections.nCopies(LOGIN_THREADS, loop))) {
                count += each.get();
            }
        } finally {
            threads.shutdown();
        }
        note("logins per second, " + mechanism, broker, count / ((System.nanoTime() - began) / 1e9));
        note("CPU milliseconds per login, " + mechanism, broker, 1000 * (broker.cpuSeconds() - before) / count);
    }

    /** Sends what a stock client sends. The context is new, so that no session of TLS is resumed. */
    private static void logIn(Broker broker, TrustManagerFactory trust, String mechanism) throws Exception {
        var context = SSLContext.getInstance("TLSv1.3");
        context.init(null, trust.getTrustManagers(), null);
        var sasl = Sasl.createSaslClient(new String[] {mechanism}, null, "kafka", null, Map.of(), SecurityFigures::answer);
        try (var socket = context.getSocketFactory().createSocket(InetAddress.getLoopbackAddress(), broker.port())) {
            socket.setTcpNoDelay(true);
            socket.setSoTimeout(30_000);
            ask(socket, new ApiVersionsRequest(new ApiVersionsRequestData(), (short) 0));
            ask(socket, new SaslHandshakeRequest(new SaslHandshakeRequestData().setMechanism(mechanism), (short) 1));
            var message = sasl.evaluateChallenge(new byte[0]);
            while (message != null) {
                var response = (SaslAuthenticateResponse) ask(socket,
                        new SaslAuthenticateRequest(new SaslAuthenticateRequestData().setAuthBytes(message), (short) 1));
                message = sasl.isComplete() ? null : sasl.evaluateChallenge(response.saslAuthBytes());
            }
        }
    }

    private static void answer(Callback[] questions) {
        for (var question : questions) {
            if (question instanceof NameCallback name) {
                name.setName("admin");
            } else if (question instanceof PasswordCallback password) {
                password.setPassword(PASSWORD.toCharArray());
            }
        }
    }

    private static AbstractResponse ask(Socket socket, AbstractRequest request) throws IOException {
        var header = new RequestHeader(request.apiKey(), request.version(), "figures", 1);
        var bytes = request.serializeWithHeader(header);
        socket.getOutputStream().write(ByteBuffer.allocate(4 + bytes.remaining()).putInt(bytes.remaining()).put(bytes).array());
        var in = new DataInputStream(socket.getInputStream());
        var response = AbstractResponse.parseResponse(ByteBuffer.wrap(in.readNBytes(in.readInt())), header);
        if (response.errorCounts().keySet().stream().anyMatch(error -> error != Errors.NONE)) {
            throw new IOException("the login has failed: " + response);
        }
        return response;
    }

    // ---- brokers ----

    private static Path newKeys(Path file) throws Exception {
        var keytool = Path.of(System.getProperty("java.home"), "bin", "keytool").toString();
        run(new ProcessBuilder(keytool, "-genkeypair", "-keyalg", "EC", "-groupname", "secp256r1", "-dname", "CN=broker",
                "-ext", "san=ip:127.0.0.1", "-keystore", file.toString(), "-storepass", PASSWORD));
        return file;
    }

    private static Broker start(String driverAndJar, Path folder, int port) throws Exception {
        var parts = driverAndJar.split("=", 2);
        var prepare = new ArrayList<>(List.of(parts[0], "prepare", folder.toString(), "1", "" + port));
        prepare.add("log.segment.delete.delay.ms=0");
        if (keys != null) {
            prepare.addAll(security(port));
        }
        var driver = new ProcessBuilder(prepare).inheritIO();
        if (parts.length == 2) {
            driver.environment().put("MINI_BROKER_JAR", parts[1]);
        }
        run(driver);
        return new Broker(driverAndJar, port, driver.command(parts[0], "exec", folder.toString(), "1").start());
    }

    private static List<String> security(int port) {
        return List.of("listeners=SASL_SSL://127.0.0.1:%d,CONTROLLER://127.0.0.1:%d".formatted(port, port + 100),
                "advertised.listeners=SASL_SSL://127.0.0.1:" + port, "inter.broker.listener.name=SASL_SSL",
                "listener.security.protocol.map=SASL_SSL:SASL_SSL,CONTROLLER:SASL_SSL",
                "ssl.keystore.type=PKCS12", "ssl.keystore.location=" + keys, "ssl.keystore.password=" + PASSWORD,
                "ssl.truststore.type=PKCS12", "ssl.truststore.location=" + keys, "ssl.truststore.password=" + PASSWORD,
                "sasl.enabled.mechanisms=PLAIN,SCRAM-SHA-256", "listener.name.controller.sasl.enabled.mechanisms=PLAIN",
                "sasl.mechanism.inter.broker.protocol=PLAIN", "sasl.mechanism.controller.protocol=PLAIN",
                "listener.name.sasl_ssl.plain.sasl.jaas.config=" + JAAS,
                "listener.name.controller.plain.sasl.jaas.config=" + JAAS,
                "listener.name.sasl_ssl.scram-sha-256.sasl.jaas.config=" + KAFKA + "scram.ScramLoginModule required;",
                "authorizer.class.name=org.apache.kafka.metadata.authorizer.StandardAuthorizer", "super.users=User:admin");
    }

    private static void run(ProcessBuilder command) throws Exception {
        if (command.inheritIO().start().waitFor() != 0) {
            throw new IOException(command.command().get(0) + " has failed");
        }
    }
}
