package minibroker;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import minibroker.metadata.Endpoint;
import minibroker.metadata.MetadataImage;
import minibroker.quorum.QuorumConfig;
import minibroker.quorum.QuorumSettings;
import minibroker.runtime.Settings;
import minibroker.text.EditorText;
import minibroker.text.PropertiesText;
import minibroker.topics.Configuration;
import minibroker.wire.WireSettings;
import minibroker.zookeeper.ZooKeeperConfig;
import org.apache.kafka.common.config.ConfigException;

/**
 * The configuration of a broker, read from a {@code server.properties} file in Kafka's format and checked. Apache Kafka's
 * own file for a single node also works; {@link #warning} lists the settings in it that have no effect yet.
 *
 * <p><b>Invariant:</b> a broker can start with every instance of this class. Invalid settings throw a
 * {@link ConfigException} that names the key, its value and the file, and says how to correct it.
 *
 * <p>Immutable, so any thread may use it.
 */
public final class BrokerConfig {
    private static final long DEFAULT_BUFFERED_BYTES = 64L << 20;

    private final int nodeId;
    private final List<String> logDirs;
    private final Optional<QuorumConfig> quorum;
    private final CoordinationConfig coordination;
    private final ListenerConfig listeners;
    private final SecurityConfig security;
    private final Configuration configuration;
    private final Settings settings;
    private final UnusedProperties unused;
    private final String source;

    private BrokerConfig(Map<String, String> properties, String source, String containerName) {
        this.source = source;
        this.nodeId = nodeIdOf(properties);
        this.configuration = SettingsCatalogue.configuration(nodeId, properties);
        this.coordination = CoordinationConfig.of(properties);
        this.settings = configuration.broker(MetadataImage.EMPTY);
        requireBrokerRole();
        this.logDirs = checkedLogDirs();
        this.quorum = QuorumSettings.quorum(settings, nodeId, coordination.isUnanimous());
        this.listeners = new ListenerConfig(settings, quorum.map(nodes -> nodes.voters().get(nodeId)).orElse(null),
                containerName);
        this.security = new SecurityConfig(properties, settings, listeners, quorum.isPresent() || zooKeeper().isPresent());
        this.unused = UnusedProperties.among(Settings.unknownNames(configuration.brokerSettings(), coordination.others()).stream()
                .filter(name -> !security.uses(name)).toList());
    }

    /** Reads a file in UTF-8 or UTF-16, or else in Latin-1, which is what Kafka expects. */
    public static BrokerConfig load(Path file) throws IOException {
        return checked(read(file), file.toString(), null);
    }

    static Map<String, String> read(Path file) throws IOException {
        try {
            return PropertiesText.parse(textOf(file));
        } catch (NoSuchFileException e) {
            throw new IOException("there is no file " + file, e);
        } catch (IllegalArgumentException e) {                  // an invalid backslash-u escape
            throw new ConfigException(file + " is not a properties file: " + e.getMessage());
        }
    }

    private static String textOf(Path file) throws IOException {
        var bytes = Files.readAllBytes(file);
        if (EditorText.isPartlyUtf8(bytes)) {
            throw new ConfigException("%s is in UTF-8, except for a character in line %d; save it again as UTF-8"
                    .formatted(file, EditorText.firstLineNotInUtf8(bytes)));
        }
        return EditorText.decoded(bytes, StandardCharsets.ISO_8859_1);
    }

    /** Creates a configuration from settings that are not in a file. */
    public static BrokerConfig of(Map<String, String> properties) {
        return checked(new TreeMap<>(properties), "the given properties", null);
    }

    /**
     * @param source        names the origin of the properties in error messages and warnings
     * @param containerName the host name of this container, or null outside of a container, see {@link ListenerConfig}
     */
    static BrokerConfig checked(Map<String, String> properties, String source, String containerName) {
        KafkaRelease.requireOnClassPath();
        try {
            return new BrokerConfig(properties, source, containerName);
        } catch (ConfigException e) {
            throw new ConfigException("in " + source + ": " + e.getMessage());
        }
    }

    /** Returns the names of all settings that this broker or Apache Kafka has, sorted. */
    public static Set<String> knownNames() {
        var names = UnusedProperties.namesOfKafka();
        SettingsCatalogue.OF_BROKERS.forEach(setting -> names.add(setting.name()));
        CoordinationConfig.settings().forEach(setting -> names.add(setting.name()));
        return names;
    }

    public int nodeId() {
        return nodeId;
    }

    /** Returns the first of {@link #logDirs}. */
    public String logDir() {
        return logDirs.get(0);
    }

    /** Returns the directories for the data of this broker. There is at least one. */
    public List<String> logDirs() {
        return logDirs;
    }

    /** Returns the rack, or null if none was given. */
    public String rack() {
        return settings.get(NodeSettings.BROKER_RACK);
    }

    /** Returns the quorum to which this broker belongs, or empty if it works alone. */
    public Optional<QuorumConfig> quorum() {
        return quorum;
    }

    /** Returns where ZooKeeper is, or empty if this broker does not use it. */
    Optional<ZooKeeperConfig> zooKeeper() {
        return coordination.zooKeeper();
    }

    /** Returns the id of the data directory that may replace a lost one; "" if there is none. */
    String replacementDirectoryId() {
        return coordination.replacementDirectoryId();
    }

    /** Returns the ids of the data directories that an administrator has given up. */
    List<String> lostDirectoryIds() {
        return coordination.lostDirectoryIds();
    }

    /** Returns how many brokers the cluster can have. With ZooKeeper, any number of them can join. */
    int mostBrokers() {
        return zooKeeper().isPresent() ? Integer.MAX_VALUE : quorum.map(nodes -> nodes.voters().size()).orElse(1);
    }

    /** Returns the address for the other nodes of the quorum. */
    ListenerAddress controllerListener() {
        return listeners.controller();
    }

    /** Returns all controller listeners, including that one. */
    List<ListenerAddress> controllerListeners() {
        return listeners.controllers();
    }

    /** Returns the addresses to listen on, in the order of the file. There is at least one. */
    List<ListenerAddress> listeners() {
        return listeners.bound();
    }

    /** Returns the addresses for clients, by listener. {@code boundPorts} has the real ports of listeners with port 0. */
    Map<String, Endpoint> advertised(Map<String, Integer> boundPorts) {
        return listeners.advertised(boundPorts);
    }

    /** Returns the name of the listener that brokers use among themselves. */
    String interBrokerListener() {
        return listeners.interBroker(settings);
    }

    /** Returns the addresses under which other nodes connect to this one. There are none if it works alone. */
    List<ListenerAddress> ownAddressesForNodes() {
        var addresses = new ArrayList<ListenerAddress>();
        if (mostBrokers() > 1) {
            addresses.add(listeners.advertised(interBrokerListener()));
            quorum.map(nodes -> nodes.voters().get(nodeId)).ifPresent(voter ->
                    addresses.add(new ListenerAddress(controllerListener().name(), voter.getHostString(), voter.getPort())));
        }
        return addresses;
    }

    SecurityConfig security() {
        return security;
    }

    /** Returns the configuration while the broker runs: this file and all later changes. */
    public Configuration configuration() {
        return configuration;
    }

    /** Returns the settings of this file only. */
    public Settings settings() {
        return settings;
    }

    int socketRequestMaxBytes() {
        return settings.get(WireSettings.SOCKET_REQUEST_MAX_BYTES);
    }

    /** The memory for large requests that are being received. The largest one, with its length prefix, always fits. */
    long maxBufferedBytes() {
        long configured = settings.get(WireSettings.QUEUED_MAX_REQUEST_BYTES);
        return Math.max(configured > 0 ? configured : DEFAULT_BUFFERED_BYTES, (long) Integer.BYTES + socketRequestMaxBytes());
    }

    /** Returns how long a connection may be idle. 0 or less means without limit. */
    long connectionsMaxIdleMs() {
        return settings.get(WireSettings.CONNECTIONS_MAX_IDLE_MS);
    }

    /** Returns a line for the log about settings without effect, or with an unexpected one, if there are any. */
    public Optional<String> warning() {
        var sentences = new ArrayList<String>();
        if (!unused.notYet().isEmpty()) {
            sentences.add("not supported yet, so without effect: " + String.join(", ", unused.notYet()));
        }
        if (!unused.unknown().isEmpty()) {
            sentences.add("unknown to this broker and to Apache Kafka: " + String.join(", ", unused.unknown()));
        }
        sentences.addAll(coordination.notes());
        sentences.addAll(listeners.notes());
        sentences.addAll(security.notes());
        return sentences.isEmpty() ? Optional.empty() : Optional.of("in " + source + ": " + String.join("; ", sentences));
    }

    private static int nodeIdOf(Map<String, String> properties) {
        var ids = Settings.of(List.of(NodeSettings.NODE_ID, NodeSettings.BROKER_ID), only(properties, "node.id", "broker.id"));
        var nodeId = ids.get(NodeSettings.NODE_ID);
        var brokerId = ids.get(NodeSettings.BROKER_ID);
        if (nodeId == null && brokerId == null) {
            throw new ConfigException("node.id is missing: give this broker a number, such as node.id=1");
        }
        if (nodeId != null && brokerId != null && !nodeId.equals(brokerId)) {
            throw new ConfigException("broker.id", brokerId, "It is the older name of node.id, which is " + nodeId
                    + "; remove one of them");
        }
        var id = nodeId != null ? nodeId : brokerId;
        if (id < 0) {
            throw new ConfigException("node.id", id, "Value must be at least 0");
        }
        return id;
    }

    private static Map<String, String> only(Map<String, String> properties, String... names) {
        var few = new LinkedHashMap<String, String>();
        for (var name : names) {
            if (properties.containsKey(name)) {
                few.put(name, properties.get(name));
            }
        }
        return few;
    }

    private void requireBrokerRole() {
        var roles = settings.get(NodeSettings.PROCESS_ROLES);
        if (!roles.contains("broker")) {
            throw new ConfigException("process.roles", roles,
                    "A process that is only a controller is not supported; use broker,controller");
        }
    }

    private List<String> checkedLogDirs() {
        var key = settings.get(NodeSettings.LOG_DIRS) != null ? NodeSettings.LOG_DIRS : NodeSettings.LOG_DIR;
        var directories = settings.get(key);
        if (directories == null || directories.isEmpty()) {
            throw new ConfigException("log.dirs is missing: name the directory for this broker's data, such as "
                    + "log.dirs=/var/lib/mini-broker");
        }
        if (directories.contains("") || directories.size() > 1 && overlap(directories)) {
            throw new ConfigException(key.name(), directories,
                    "Name each directory once, none inside of another, and nothing but directories between the commas");
        }
        return List.copyOf(directories);
    }

    private static boolean overlap(List<String> directories) {
        var paths = directories.stream().map(each -> Path.of(each).toAbsolutePath().normalize()).toList();
        return paths.stream().anyMatch(one -> paths.stream().filter(one::startsWith).count() > 1);
    }
}
