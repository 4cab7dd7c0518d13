package minibroker.quorum;

import java.net.InetSocketAddress;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Pattern;
import minibroker.election.ElectionTimeouts;
import minibroker.runtime.Setting;
import minibroker.runtime.Settings;
import org.apache.kafka.common.config.ConfigDef.Range;
import org.apache.kafka.common.config.ConfigDef.Type;
import org.apache.kafka.common.config.ConfigException;

/** The settings of the quorum. */
public final class QuorumSettings {
    public static final Setting<List<String>> VOTERS = Setting.of("controller.quorum.voters", Type.LIST, List.of(), null,
            "All nodes of the cluster: id@host:port, separated by commas, with the port of the controller listener. Without this "
                    + "setting, or with one node, a broker works alone.");

    public static final Setting<Integer> ELECTION_TIMEOUT_MS = Setting.of("controller.quorum.election.timeout.ms", Type.INT,
            1_000, Range.atLeast(1), "If an election has no result, a node asks for votes again after one to two timeouts.");

    public static final Setting<Integer> FETCH_TIMEOUT_MS = Setting.of("controller.quorum.fetch.timeout.ms", Type.INT, 2_000,
            Range.atLeast(4), "A node looks for another leader after this long without a response from its leader.");

    public static final Setting<Integer> ELECTION_BACKOFF_MAX_MS = Setting.of("controller.quorum.election.backoff.max.ms",
            Type.INT, 200, Range.atLeast(1), "The longest pause before a new election when the leader has closed its connection, "
                    + "or when no node has won.");

    public static final Setting<Boolean> FIRST_ELECTION_UNANIMOUS = Setting.of("controller.quorum.first.election.unanimous",
            Type.BOOLEAN, true, null, "Whether a new cluster needs all voters. With false, a majority with empty disks founds "
                    + "one, even if a silent node has data. Kafka does not have this setting.");
    public static final Setting<Integer> BYTES_BETWEEN_SNAPSHOTS = Setting.of("metadata.log.max.record.bytes.between.snapshots",
            Type.INT, 20 << 20, Range.atLeast(1_024),
            "A snapshot of the metadata is taken after this many bytes of new records.");

    /** Those that Kafka has, too. */
    public static final List<Setting<?>> ALL =
            List.of(VOTERS, ELECTION_TIMEOUT_MS, FETCH_TIMEOUT_MS, ELECTION_BACKOFF_MAX_MS, BYTES_BETWEEN_SNAPSHOTS);

    private static final int MIN_SEGMENT_BYTES = 1 << 20;
    private static final Pattern VOTER = Pattern.compile("(\\d{1,9})@([^@]+):(\\d{1,5})");

    private QuorumSettings() {}

    /** Returns the quorum to which {@code nodeId} belongs, or empty if it works alone. */
    public static Optional<QuorumConfig> quorum(Settings settings, int nodeId, boolean isFirstElectionUnanimous) {
        var voters = new TreeMap<Integer, InetSocketAddress>();
        for (var text : settings.get(VOTERS)) {
            var match = VOTER.matcher(text.trim());
            if (!match.matches()) {
                throw new ConfigException(VOTERS.name(), text, "Each voter has the form id@host:port, such as 1@127.0.0.1:9093");
            }
            var host = match.group(2).startsWith("[") ? match.group(2).substring(1, match.group(2).length() - 1) : match.group(2);
            var address = InetSocketAddress.createUnresolved(host, Integer.parseInt(match.group(3)));
            if (voters.put(Integer.parseInt(match.group(1)), address) != null) {
                throw new ConfigException(VOTERS.name(), text, "There are two voters with this id; each needs its own");
            }
        }
        if (voters.size() <= 1) {
            return Optional.empty();
        }
        if (!voters.containsKey(nodeId)) {
            throw new ConfigException(VOTERS.name(), settings.get(VOTERS), "Node " + nodeId + " is not among them. In a cluster "
                    + "of this broker, each node is a broker and a voter");
        }
        return Optional.of(new QuorumConfig(nodeId, voters, new ElectionTimeouts(settings.get(ELECTION_TIMEOUT_MS),
                settings.get(FETCH_TIMEOUT_MS), settings.get(ELECTION_BACKOFF_MAX_MS)),
                settings.get(BYTES_BETWEEN_SNAPSHOTS), Math.max(settings.get(BYTES_BETWEEN_SNAPSHOTS), MIN_SEGMENT_BYTES),
                isFirstElectionUnanimous));
    }
}
