package ownbroker;

import java.io.IOException;
import java.io.StringReader;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Map;
import java.util.Properties;
import java.util.TreeMap;
import org.apache.kafka.common.Node;

/** The few of Kafka's settings that this broker reads. It ignores all others. */
final class Settings {
    private final Properties file = new Properties();

    private Settings() {
    }

    static Settings read(Path path) throws IOException {
        var settings = new Settings();
        settings.file.load(new StringReader(Files.readString(path).replace("\uFEFF", "")));    // Notepad may begin with this mark
        return settings;
    }

    /** Returns the address at which this node listens for clients. */
    InetSocketAddress listener() {
        return listener("listeners", "PLAINTEXT");
    }

    /** Returns this node as clients see it. They may need another address than the one at which it listens. */
    Node self() {
        var address = listener(file.containsKey("advertised.listeners") ? "advertised.listeners" : "listeners", "PLAINTEXT");
        return new Node(Integer.parseInt(text("node.id")), address.getHostString(), address.getPort());
    }

    // since::33
    /** Returns the folder for this node's files, and creates it if necessary. */
    Path logDir() throws IOException {
        return Files.createDirectories(Path.of(text("log.dirs")));
    }

    // end::33
    // since::36
    /** Returns where the nodes of the cluster listen for each other, by id. It is empty for a single broker. */
    Map<Integer, InetSocketAddress> voters() {
        var voters = new TreeMap<Integer, InetSocketAddress>();
        for (var voter : file.getProperty("controller.quorum.voters", "").split(",")) {
            if (!voter.isBlank()) {
                var idAndAddress = voter.strip().split("@");
                voters.put(Integer.valueOf(idAndAddress[0]), address(idAndAddress[idAndAddress.length - 1]));
            }
        }
        if (!voters.isEmpty() && !voters.containsKey(self().id())) {
            throw new IllegalArgumentException("controller.quorum.voters does not have the node.id " + self().id());
        }
        return voters;
    }

    // end::36
    private InetSocketAddress listener(String key, String name) {
        var prefix = name + "://";
        return Arrays.stream(text(key).split(",")).map(String::strip).filter(each -> each.startsWith(prefix))
            .map(each -> address(each.substring(prefix.length()))).findFirst()
            .orElseThrow(() -> new IllegalArgumentException(key + " needs an address such as " + prefix + "127.0.0.1:9092"));
    }

    private static InetSocketAddress address(String hostAndPort) {
        var colon = hostAndPort.lastIndexOf(':');
        var host = colon > 0 ? hostAndPort.substring(0, colon) : "127.0.0.1";
        return new InetSocketAddress(host, Integer.parseInt(hostAndPort.substring(colon + 1)));
    }

    private String text(String key) {
        if (file.getProperty(key, "").isBlank()) {
            throw new IllegalArgumentException("the setting " + key + " is missing");
        }
        return file.getProperty(key).strip();
    }
}
