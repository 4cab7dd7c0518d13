package minibroker.testing;

import java.io.IOException;
import java.io.StringReader;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.TreeMap;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Starts clusters where {@link WithCluster} cannot, as in Quarkus. What you do not close is closed when the JVM ends. */
public final class Clusters {
    /** Tests should not wait for what only a large cluster needs. */
    private static final Map<String, String> FOR_TESTS = Map.of(
        "group.initial.rebalance.delay.ms", "0",
        "offsets.topic.num.partitions", "1",
        "transaction.state.log.num.partitions", "1",
        "broker.session.timeout.ms", "3000",
        "replica.lag.time.max.ms", "5000");
    private static final List<String> CHOSEN_BY_CLUSTER = List.of("node.id", "broker.id", "log.dir", "log.dirs", "listeners",
        "advertised.listeners", "controller.quorum.voters", "controller.listener.names", "inter.broker.listener.name",
        "listener.security.protocol.map");
    private static final Pattern OF_SECURITY = Pattern.compile("(listener\\.name\\..+\\.)?(sasl|ssl)\\..+");
    private static final int HIGHEST_PORT = 65_335;                 // the third broker adds 200

    private Clusters() {}

    /** Starts one broker or three on free ports, with these settings of server.properties. */
    public static TestCluster start(int brokers, Map<String, String> settings) {
        return checkedAtClose(start(brokers, 0, settings, chosenImage("")));
    }

    /** Starts a new cluster as the {@link WithCluster} on this class describes it, with its topics, users and ACLs. */
    public static TestCluster start(Class<?> annotated) {
        var wanted = annotated.getAnnotation(WithCluster.class);
        if (wanted == null) {
            throw new IllegalArgumentException(annotated.getName() + " has no @WithCluster");
        }
        var cluster = startWithoutTopics(wanted, annotated, Clusters::withoutPlaceholder);
        try {
            Stream.of(wanted.topics()).map(Clusters::withoutPlaceholder).distinct()
                .forEach(topic -> cluster.createTopic(topic, wanted.partitions()));
            return checkedAtClose(cluster);
        } catch (RuntimeException e) {
            cluster.close();
            throw e;
        }
    }

    /** No extension sees the end of these clusters' tests, so {@code close} is the last chance to report an unmatched rule. */
    private static TestCluster checkedAtClose(TestCluster cluster) {
        return BrokerLoader.call("faults.LinkedCluster", "forTests", cluster);
    }

    /**
     * Returns the properties that direct a Quarkus application to this cluster, even if a channel or Kafka Streams has an address
     * of its own. With them, the application fails to start if it would keep the address of another Kafka broker or of a schema
     * registry, unless the test sets that address or lists its property in {@code minibroker.keep}.
     *
     * @param names   the names of all the application's properties
     * @param valueOf returns the value of a property as it is written, or null
     */
    public static Map<String, String> quarkusProperties(TestCluster cluster, Iterable<String> names,
            UnaryOperator<String> valueOf) {
        var all = new ArrayList<>(List.of("kafka.bootstrap.servers"));
        names.forEach(all::add);
        all.removeIf(name -> name.startsWith("%"));                 // those of the active profile are listed without it
        var addresses = new Addresses(cluster.bootstrapServers(), valueOf);
        var replacements = addresses.replacements(all, Addresses.OF_QUARKUS);
        if (valueOf.apply(Addresses.IS_INTERCEPTED) == null) {      // nothing will check the final configuration
            new ProductionGuard(addresses, ProductionGuard.Framework.QUARKUS,
                name -> replacements.containsKey(name) ? replacements.get(name) : valueOf.apply(name)).check(all);
        }
        replacements.put(Addresses.OF_CLUSTER, cluster.bootstrapServers());
        return replacements;
    }

    /** @param resolve replaces the placeholders in a text, or throws */
    static TestCluster startWithoutTopics(WithCluster wanted, Class<?> testClass, UnaryOperator<String> resolve) {
        return wanted.port() == 0 ? start(wanted, resolve)
            : FixedPorts.start(wanted.port(), wanted.brokers(), testClass, () -> start(wanted, resolve));
    }

    private static TestCluster start(WithCluster wanted, UnaryOperator<String> resolve) {
        var settings = asProperties(resolve.apply(String.join("\n", wanted.settings())));
        var image = chosenImage(wanted.image());
        if (wanted.security().equals("PLAINTEXT") && wanted.users().length + wanted.acls().length == 0) {
            return start(wanted.brokers(), wanted.port(), settings, image);
        }
        if (!image.isEmpty()) {
            throw new IllegalArgumentException("a cluster from an image has neither TLS nor logins; remove the image");
        }
        var all = checked(wanted.brokers(), wanted.port(), settings, wanted.security().startsWith("SASL"));
        requireKnown(settings, image);
        return BrokerLoader.call("faults.LinkedCluster", "secured", null, wanted.brokers(), wanted.port(), all, wanted.security(),
            Stream.of(wanted.users()).map(resolve).toList(), Stream.of(wanted.acls()).map(resolve).toList());
    }

    /** The parameters are those of {@link WithCluster}. */
    static TestCluster start(int brokers, int port, Map<String, String> settings, String image) {
        var all = checked(brokers, port, settings, false);
        requireKnown(settings, image);
        if (image.isEmpty()) {
            return BrokerLoader.call("faults.LinkedCluster", "inThisJvm", null, brokers, port, all);
        }
        requireTestcontainers();
        return BrokerLoader.call("containers.ContainerClusterFactory", "linked", null, brokers, port, all, image);
    }

    /** Returns the image that a test names, or else the one for all tests. Empty means mini-broker. */
    private static String chosenImage(String ofTest) {
        return ofTest.isEmpty() ? System.getProperty("minibroker.image", "").strip() : ofTest;
    }

    static boolean hasPlaceholder(String text) {
        return text.contains("${");
    }

    /** Returns this text, or throws if it has a placeholder. */
    static String withoutPlaceholder(String text) {
        if (hasPlaceholder(text)) {
            var placeholder = text.substring(text.indexOf("${")).split("(?<=})|\\R")[0];
            throw new IllegalArgumentException("nobody resolves " + placeholder + " in @WithCluster; that needs a Spring test");
        }
        return text;
    }

    /** A name alone is valid in a properties file, but here it is more likely that its value was forgotten. */
    private static Map<String, String> asProperties(String text) {
        var properties = new Properties();
        try {
            properties.load(new StringReader(text));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        var settings = new TreeMap<String, String>();
        properties.forEach((name, value) -> settings.put((String) name, ((String) value).strip()));
        settings.forEach((name, value) -> {
            if (name.isEmpty() || value.isEmpty() && text.lines().anyMatch(line -> line.strip().equals(name))) {
                throw new IllegalArgumentException("a setting has the form \"name=value\", not \"" + name + value + "\"");
            }
        });
        return settings;
    }

    /** Returns the settings with our defaults, or throws if the cluster cannot have them. */
    private static Map<String, String> checked(int brokers, int port, Map<String, String> settings, boolean hasLogins) {
        if (brokers != 1 && brokers != 3) {
            throw new IllegalArgumentException("a cluster has one broker or three, not " + brokers);
        }
        if (port < 0 || port > HIGHEST_PORT) {
            throw new IllegalArgumentException("the port is 0 for a free one, or at most " + HIGHEST_PORT + ", not " + port);
        }
        CHOSEN_BY_CLUSTER.stream().filter(settings::containsKey).findFirst().ifPresent(name -> {
            throw new IllegalArgumentException("remove the setting " + name + ": the cluster chooses its ids, folders and "
                + "listeners itself. For a fixed port, use @WithCluster(port = 9092)");
        });
        for (var name : settings.keySet()) {
            if (OF_SECURITY.matcher(name).matches() && !(hasLogins && name.equals("sasl.enabled.mechanisms"))) {
                throw new IllegalArgumentException("the setting " + name + " would have no effect: the cluster makes its keys "
                    + "and logins itself. Use @WithCluster(security = \"SASL_SSL\", users = \"shop=secret\")");
            }
        }
        var all = new HashMap<>(FOR_TESTS);
        all.putAll(settings);
        return all;
    }

    /** An image may have plug-ins, with settings of their own. */
    private static void requireKnown(Map<String, String> settings, String image) {
        BrokerLoader.call("SettingNames", "requireKnown", null, settings.keySet(), !image.isEmpty());
    }

    private static void requireTestcontainers() {
        if (Clusters.class.getResource("/org/testcontainers/kafka/KafkaContainer.class") == null) {
            throw new IllegalStateException("an image needs the test dependency org.testcontainers:testcontainers-kafka, "
                + "and org.testcontainers:testcontainers in the same version");
        }
    }
}
