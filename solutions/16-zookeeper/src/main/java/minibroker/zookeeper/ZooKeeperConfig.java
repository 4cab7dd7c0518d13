package minibroker.zookeeper;

import java.net.InetSocketAddress;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import minibroker.runtime.Setting;
import org.apache.kafka.common.config.ConfigDef.Range;
import org.apache.kafka.common.config.ConfigDef.Type;
import org.apache.kafka.common.config.ConfigException;

/**
 * Where ZooKeeper is. These settings are not in the broker's catalogue, because without {@code coordination=zookeeper} they may
 * have any value: a file of an old Kafka has them, too.
 *
 * @param connect as it was written, for messages
 * @param root    the path below which all nodes are, such as {@code /kafka}; "" if there is none
 */
public record ZooKeeperConfig(String connect, List<InetSocketAddress> servers, String root, int sessionTimeoutMs) {
    public static final Setting<String> CONNECT = Setting.of("zookeeper.connect", Type.STRING, "", null,
            "The servers of ZooKeeper: host:port, separated by commas. A path may follow the last one, such as /kafka. "
                    + "All addresses of a host name are tried.");
    public static final Setting<Integer> SESSION_TIMEOUT_MS = Setting.of("zookeeper.session.timeout.ms", Type.INT, 18_000,
            Range.atLeast(100), "A broker that ZooKeeper has not heard from for this time no longer leads partitions. "
                    + "Replaces broker.session.timeout.ms.");
    public static final List<Setting<?>> ALL = List.of(CONNECT, SESSION_TIMEOUT_MS);

    private static final Pattern SERVER = Pattern.compile("([\\w.-]+|\\[[\\w:.%]+])(?::(\\d{1,5}))?");
    private static final Pattern ROOT = Pattern.compile("(/[\\w-][\\w.-]*)*");
    private static final int DEFAULT_PORT = 2181;
    private static final int LAST_PORT = 65_535;

    /** @throws ConfigException if {@code connect} is not a list of servers */
    public static ZooKeeperConfig of(String connect, int sessionTimeoutMs) {
        var servers = connect.split("/", 2)[0];
        var root = connect.substring(servers.length()).replaceFirst("/$", "");
        if (!ROOT.matcher(root).matches()) {
            throw invalid(connect);
        }
        return new ZooKeeperConfig(connect, Stream.of(servers.split(",", -1)).map(each -> server(each, connect)).toList(), root,
                sessionTimeoutMs);
    }

    private static InetSocketAddress server(String text, String connect) {
        var match = SERVER.matcher(text.strip());
        if (!match.matches()) {
            throw invalid(connect);
        }
        var port = match.group(2) == null ? DEFAULT_PORT : Integer.parseInt(match.group(2));
        if (port == 0 || port > LAST_PORT) {
            throw invalid(connect);
        }
        return InetSocketAddress.createUnresolved(match.group(1).replaceAll("[\\[\\]]", ""), port);
    }

    private static ConfigException invalid(String connect) {
        return new ConfigException(CONNECT.name(), "\"" + connect + "\"", "coordination=zookeeper needs the servers of "
                + "ZooKeeper, such as 127.0.0.1:2181, or zk-1:2181,zk-2:2181,zk-3:2181/kafka with one path at the end");
    }
}
