package minibroker;

import java.util.List;
import minibroker.runtime.Setting;
import org.apache.kafka.common.config.ConfigDef.Type;
import org.apache.kafka.common.config.ConfigDef.ValidList;

/** The settings of one process: its id, its listeners and its data directories. Kafka: {@code KafkaConfig}. */
final class NodeSettings {
    static final Setting<Integer> NODE_ID = Setting.of("node.id", Type.INT, null, null,
            "The id of this node in the cluster, 0 or more. There is no default.");

    static final Setting<Integer> BROKER_ID = Setting.of("broker.id", Type.INT, null, null,
            "The older name of node.id.");

    static final Setting<List<String>> PROCESS_ROLES = Setting.of("process.roles", Type.LIST, List.of("broker", "controller"),
            ValidList.in("broker", "controller"),
            "The roles of this process. Each broker is also a controller.");

    static final Setting<List<String>> LISTENERS = Setting.of("listeners", Type.LIST, List.of("PLAINTEXT://127.0.0.1:9092"), null,
            "The addresses to listen on: NAME://host:port, separated by commas. No host means 127.0.0.1, or all interfaces in a "
                    + "container. Port 0 means any free port.");

    static final Setting<List<String>> ADVERTISED_LISTENERS = Setting.of("advertised.listeners", Type.LIST, null, null,
            "The addresses that clients use, if they differ from those in listeners.");

    static final Setting<List<String>> CONTROLLER_LISTENER_NAMES = Setting.of("controller.listener.names", Type.LIST, List.of(),
            null, "The listener for the other nodes of the quorum. A broker that works alone does not open it.");

    static final Setting<String> INTER_BROKER_LISTENER_NAME = Setting.of("inter.broker.listener.name", Type.STRING, null, null,
            "The listener for connections between brokers.");

    static final Setting<String> LISTENER_SECURITY_PROTOCOL_MAP = Setting.of("listener.security.protocol.map", Type.STRING,
            "PLAINTEXT:PLAINTEXT,SSL:SSL,SASL_PLAINTEXT:SASL_PLAINTEXT,SASL_SSL:SASL_SSL", null,
            "The security protocol of each listener: PLAINTEXT, SSL, SASL_PLAINTEXT or SASL_SSL.");

    static final Setting<List<String>> LOG_DIRS = Setting.of("log.dirs", Type.LIST, null, null,
            "The directories for the data of this broker, separated by commas. There is no default.");

    static final Setting<List<String>> LOG_DIR = Setting.of("log.dir", Type.LIST, null, null,
            "Used if log.dirs is not set.");

    static final Setting<String> BROKER_RACK = Setting.of("broker.rack", Type.STRING, null, null,
            "The rack or zone of this broker. The replicas of a new partition are spread over the racks.");

    static final List<Setting<?>> ALL = List.of(NODE_ID, BROKER_ID, PROCESS_ROLES, LISTENERS, ADVERTISED_LISTENERS,
            CONTROLLER_LISTENER_NAMES, INTER_BROKER_LISTENER_NAME, LISTENER_SECURITY_PROTOCOL_MAP, LOG_DIRS, LOG_DIR,
            BROKER_RACK);

    private NodeSettings() {}
}
