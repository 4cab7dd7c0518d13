package ownbroker;

import java.io.IOException;
import java.io.StringReader;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Properties;
import java.util.TreeMap;
import org.apache.kafka.common.Node;

/** The few of Kafka's settings that this broker reads. It ignores all others. */
final class Settings {
    private final Properties file = new Properties();

    Settings(Path path) throws IOException {
        var text = new String(Files.readAllBytes(path), StandardCharsets.UTF_8);
        if (text.contains("\uFFFD") || text.contains("\0")) {
            throw new IllegalArgumentException(path + " must be saved with the encoding UTF-8");
        }
        // Some editors begin a file with this invisible character.
        file.load(new StringReader(text.replace("\uFEFF", "")));
    }

    private String text(String key) {
        var text = file.getProperty(key, "").strip();
        if (text.isEmpty()) {
            throw new IllegalArgumentException("the setting " + key + " is missing");
        }
        return text;
    }

    /** Returns the address at which this node listens for clients. */
    InetSocketAddress listener() {
        return plaintextAddress("listeners");
    }

    private InetSocketAddress plaintextAddress(String key) {
        for (var listener : text(key).split(",")) {
            if (listener.strip().startsWith("PLAINTEXT://")) {
                return address(listener.strip().replace("PLAINTEXT://", ""));
            }
        }
        throw new IllegalArgumentException(key + " must look like PLAINTEXT://127.0.0.1:9092");
    }

    private static InetSocketAddress address(String hostAndPort) {
        var colon = hostAndPort.lastIndexOf(':');
        var host = colon > 0 ? hostAndPort.substring(0, colon) : "127.0.0.1";
        return new InetSocketAddress(host, Integer.parseInt(hostAndPort.substring(colon + 1)));
    }

    /** Returns this node's id, with the address that clients must use. */
    Node self() {
        var id = Integer.parseInt(text("node.id"));
        var key = file.containsKey("advertised.listeners") ? "advertised.listeners" : "listeners";
        var address = plaintextAddress(key);
        return new Node(id, address.getHostString(), address.getPort());
    }

    /** Returns the folder for this node's files, and creates it if necessary. */
    Path logDir() throws IOException {
        return Files.createDirectories(Path.of(text("log.dirs")));
    }

    /** Returns where the nodes listen for each other, by id. It is empty for a single broker. */
    Map<Integer, InetSocketAddress> voters() {
        var voters = new TreeMap<Integer, InetSocketAddress>();
        for (var voter : file.getProperty("controller.quorum.voters", "").split(",")) {
            var idAndAddress = voter.strip().split("@");
            if (idAndAddress.length == 2) {
                voters.put(Integer.valueOf(idAndAddress[0]), address(idAndAddress[1]));
            } else if (!voter.isBlank()) {
                throw new IllegalArgumentException(voter + " must look like 1@127.0.0.1:9201");
            }
        }
        if (!voters.isEmpty() && !voters.containsKey(self().id())) {
            throw new IllegalArgumentException("controller.quorum.voters lacks this node.id");
        }
        return voters;
    }
}
