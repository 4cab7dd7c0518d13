package minibroker.zookeeper;

import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * What a cluster stores in ZooKeeper. All paths except the last one are Kafka's ({@code ZkData.scala}).
 *
 * <pre>
 *   /brokers/ids/1        ephemeral: broker 1 has a session
 *   /controller           ephemeral: {"brokerid":1,"epoch":7}
 *   /controller_epoch     7, the number of elections so far. Each election sets it once, so its version is 7, too
 *   /brokers/topics, /config/topics, /cluster/id, /metadata      see MetadataNodes
 * </pre>
 */
public final class Nodes {
    public static final String BROKER_IDS = "/brokers/ids";
    public static final String CONTROLLER = "/controller";
    public static final String CONTROLLER_EPOCH = "/controller_epoch";
    public static final String METADATA = "/metadata";

    /** The epoch of a broker that is not the controller. */
    public static final int NO_EPOCH = -1;

    private Nodes() {}

    /** Returns the data for {@code /controller}. */
    public static String controllerText(int brokerId, int epoch) {
        return "{\"brokerid\":" + brokerId + ",\"epoch\":" + epoch + "}";
    }

    /** Returns the broker in the data of {@code /controller}; -1 if there is none. */
    public static int brokerIdIn(Node controller) {
        return number("brokerid", controller);
    }

    /** Returns the epoch in the data of {@code /controller}; {@link #NO_EPOCH} if there is none. */
    public static int epochIn(Node controller) {
        return number("epoch", controller);
    }

    private static int number(String name, Node node) {
        var match = Pattern.compile("\"" + name + "\":(\\d{1,10})").matcher(node.text());
        return match.find() ? (int) Long.parseLong(match.group(1)) : -1;
    }

    /** Returns a string of JSON. */
    static String quoted(String text) {
        return text.chars().mapToObj(c -> c < ' ' || c == '"' || c == '\\' ? "\\u%04x".formatted(c) : String.valueOf((char) c))
                .collect(Collectors.joining("", "\"", "\""));
    }
}
