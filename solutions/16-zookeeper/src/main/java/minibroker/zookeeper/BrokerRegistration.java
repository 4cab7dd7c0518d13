package minibroker.zookeeper;

import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import minibroker.controller.IdConflictException;
import minibroker.metadata.Endpoint;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps the ephemeral node of this broker in {@code /brokers/ids}, and creates it again in each new session. The node is also a
 * lock: of two processes with the same id, only one gets it.
 *
 * <p>A node of another session belongs to a killed process, or to a running broker with the same id. To tell them apart, this
 * class writes a question into the node. A running broker restores its text, and then this one ends. Otherwise the node expires.
 *
 * <p>Loop thread only. Kafka: {@code KafkaZkClient.registerBroker}, which fails in both cases.
 */
public final class BrokerRegistration {
    private static final Logger LOG = LoggerFactory.getLogger(BrokerRegistration.class);

    /** The nodes that registrations and elections need. The first broker creates them. */
    static final List<Op> SHARED_NODES =
            List.of(Op.create("/brokers", ""), Op.create(Nodes.BROKER_IDS, ""), Op.create(Nodes.CONTROLLER_EPOCH, "0"));

    private static final String QUESTION = "{\"question\":\"does this broker still run?\"}";

    private final ZooKeeperClient zooKeeper;
    private final int brokerId;
    private final String path;
    private String text = "{\"endpoints\":[]}";
    private long owner;
    private Node asked = Node.MISSING;                          // the node of another session, as it was first seen

    public BrokerRegistration(ZooKeeperClient zooKeeper, int brokerId) {
        this.zooKeeper = zooKeeper;
        this.brokerId = brokerId;
        this.path = Nodes.BROKER_IDS + "/" + brokerId;
    }

    /** Creates the node, now and whenever it is missing. */
    public void keep() {
        zooKeeper.read(path, this::keep, node -> {
            owner = node.owner();
            if (!node.exists()) {
                zooKeeper.tryEach(SHARED_NODES);
                zooKeeper.tryEach(List.of(Op.createEphemeral(path, text)));
            } else if (!isHeld()) {
                askOwner(node);
            } else if (!node.text().equals(text)) {
                zooKeeper.tryEach(List.of(Op.set(path, text, node.version())));
            }
        });
    }

    private void askOwner(Node node) {
        if (!asked.exists() || asked.owner() != node.owner()) {
            asked = node;
            LOG.warn("{} in ZooKeeper belongs to session 0x{}, so this broker waits. After a kill, that session expires in a few "
                    + "seconds", path, Long.toHexString(owner));
        }
        if (node.text().equals(QUESTION)) {
            return;
        }
        if (node.version() > asked.version()) {
            throw IdConflictException.inUse(brokerId, "a running broker has " + path + " in ZooKeeper: " + node.text());
        }
        zooKeeper.tryEach(List.of(Op.set(path, QUESTION, node.version())));
    }

    /** Returns true if this broker is connected to ZooKeeper, and has its node. */
    boolean isHeld() {
        return zooKeeper.isConnected() && owner == zooKeeper.sessionId();
    }

    /** Writes the addresses into the node. They are known only when the listeners are open. */
    void advertise(Map<String, Endpoint> endpoints) {
        text = endpoints.entrySet().stream().map(each -> Nodes.quoted(each.getKey() + "://" + each.getValue()))
                .collect(Collectors.joining(",", "{\"endpoints\":[", "]}"));
        keep();
    }
}
