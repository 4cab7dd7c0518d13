package minibroker.testing;

import java.util.Locale;
import java.util.Optional;

/**
 * The servers that a test must not reach. Many other products have "brokers" and "registries", too, so a property's name and its
 * value are judged together. The patterns for names match their words in lower case, each followed by a blank.
 */
enum AddressKind {
    KAFKA, SCHEMA_REGISTRY;

    private static final String ADDRESS = "((address|addresses|(server|host|host ?name|node|seed|url|uri|endpoint)s?) )";
    private static final String BROKERS = "((bootstrap|brokers?|broker ?list) )";
    private static final String REGISTRY =
        "((schemas?|avro|kafka|confluent|glue) ?registr(y|ies) ?(client )?|(apicurio|karapace) (registry )?)";

    // In a name with two products, such as mqtt.bridge.kafka.servers, the later one counts.
    private static final String OF_OTHER_BROKER = ".*\\b(\\w*mq|mqtt\\w*|amqp|jms|stomp|artemis|rabbit|mosquitto|pulsar|nats"
        + "|solace|redis|celery|pact\\w*|couchbase|zeebe|camunda|pinot|druid) (?!.*kafka).*";
    private static final String OF_TOOL = ".*\\b(zk|zookeeper|connect|rest|ksql\\w*|ui|proxy|exporter|metrics|prometheus|jmx"
        + "|grpc|image|registry|application server|streams host) (?!.*kafka).*";
    private static final String OF_OTHER_REGISTRY = ".*\\b(container|docker|image|oci|helm|maven|npm|eureka|ui|proxy|o?auth"
        + "|token|issuer) (?!.*(schema|apicurio)).*";
    private static final String KAFKAS_PORTS = "\\d?909\\d";
    /** Those of MQTT, AMQP and ActiveMQ. */
    private static final String PORT_OF_OTHER_BROKER = "[18]883|567[12]|6161\\d";

    /** Returns the kind of server that an address in this property leads to, if it is one of these. */
    static Optional<AddressKind> of(String property, Address address) {
        var name = wordsOf(property);
        var hasNoServer = address.scheme().equals("mock") || address.host().matches("\\d+|true|false");
        if (hasNoServer || name.startsWith("logging level ") || name.startsWith("minibroker ")) {
            return Optional.empty();
        }
        if (isSchemaRegistry(name, address)) {
            return Optional.of(SCHEMA_REGISTRY);
        }
        return isKafka(name, address) ? Optional.of(KAFKA) : Optional.empty();
    }

    /** Returns "shop broker list " for {@code shop.brokerList[0]}, and for {@code SHOP_BROKER_LIST}. */
    private static String wordsOf(String name) {
        return (name.replaceAll("(?<=[a-z])(?=[A-Z])", " ").toLowerCase(Locale.ROOT) + " ").replaceAll("[^a-z]+", " ");
    }

    private static boolean isKafka(String name, Address address) {
        if (address.scheme().matches("PLAINTEXT|SASL_PLAINTEXT|SASL_SSL|kafka(\\+ssl)?")) {
            return true;
        }
        if (name.matches(".*bootstrap ?servers? ")) {
            return !address.isOnlyHost() || hasDomain(address);
        }
        if (isOfOtherServer(name, address)) {
            return false;
        }
        if (address.isOnlyHost()) {
            return isKafkasHost(name, address);
        }
        if (address.scheme().isEmpty() || address.scheme().equals("SSL")) {                 // ActiveMQ and MQTT write ssl://
            return namesBrokers(name) || hasKafkasPort(address) || name.contains("kafka") && address.port().matches(KAFKAS_PORTS);
        }
        return name.contains("kafka") && namesBrokers(name) && hasKafkasPort(address);
    }

    private static boolean isOfOtherServer(String name, Address address) {
        if (hasKafkasPort(address) && (name + address.host()).contains("kafka")) {
            return false;
        }
        var isOfTool = name.matches(OF_TOOL) && !name.matches(".*" + BROKERS + ADDRESS + "?");
        return isOfTool || name.matches(OF_OTHER_BROKER) || address.port().matches(PORT_OF_OTHER_BROKER);
    }

    private static boolean namesBrokers(String name) {
        return name.matches(".*" + BROKERS + "(\\w+ )?" + ADDRESS + "?")
            || name.matches(".*(kafka|redpanda)(s? |.*" + ADDRESS + ")");
    }

    /** Other servers use the ports after 9092, too. */
    private static boolean hasKafkasPort(Address address) {
        return address.port().matches(address.host().contains("kafka") ? KAFKAS_PORTS : "\\d?9092");
    }

    /** A value without a port could be any word, so it needs a domain, or a name that calls it a host. */
    private static boolean isKafkasHost(String name, Address address) {
        if (name.matches(".*\\b(topic|group)s? (?!.*kafka).*") && !address.host().contains("kafka")) {
            return false;                                                       // as in kafka.topics.address=crm.address
        }
        if (name.matches(".*kafka (\\w+ )?host ?(s |names? )?")) {
            return true;
        }
        var namesAddress = name.matches(".*(kafka |" + BROKERS + "|" + ADDRESS + ")") && namesBrokers(name);
        var mentionsKafka = name.matches(".*kafka .+") || address.host().contains("kafka");
        return namesAddress && mentionsKafka && hasDomain(address);
    }

    /** The names of Java's classes and packages have dots, too. */
    private static boolean hasDomain(Address address) {
        return address.host().matches("(?!(org|com|io)\\.)([a-z\\d-]+\\.)+[a-z]+|(\\d+\\.){3}\\d+");
    }

    private static boolean isSchemaRegistry(String name, Address address) {
        if (name.matches(OF_OTHER_REGISTRY)) {
            return false;
        }
        if (address.scheme().isEmpty()) {
            var isAddress = !address.isOnlyHost() || hasDomain(address) || name.matches(".*host ?(name )?");
            return isAddress && name.matches(".*" + REGISTRY + ADDRESS + "?");
        }
        var namesRegistry = name.matches(".*" + REGISTRY + ".*") || name.matches(".*kafka .*(registry|schemas?) " + ADDRESS);
        return address.isHttp() && (namesRegistry || hasUrlOfSchemaRegistry(name, address));
    }

    /** Confluent's registry has the port 8081, and in its cloud a host that begins with psrc. The paths are Apicurio's. */
    private static boolean hasUrlOfSchemaRegistry(String name, Address address) {
        var isOnConfluentsPort = address.port().equals("8081") && address.path().length() <= 1
            && name.matches(".*(registry|schemas?) " + ADDRESS + "?");
        return isOnConfluentsPort || address.host().matches(".*(schema-?registry|apicurio|karapace).*|psrc-.*")
            || address.path().matches("/apis/(registry|ccompat)/.*");
    }
}
