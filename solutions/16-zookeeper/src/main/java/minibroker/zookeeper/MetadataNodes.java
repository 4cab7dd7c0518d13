package minibroker.zookeeper;

import java.io.IOException;
import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Collectors;
import minibroker.metadata.MetadataImage;
import minibroker.metadata.MetadataRecord;
import minibroker.metadata.MetadataRecord.ClusterIdRecord;
import minibroker.metadata.MetadataRecordCodec;

/**
 * Converts an image to nodes. Brokers read only {@code /metadata}, because a single read cannot see half of a change. The same
 * transaction writes a readable copy at Kafka's paths, for people and ZooKeeper's shell. If that doesn't fit, it follows later,
 * without the fence, so it can be stale until a change notices that and writes it again.
 *
 * <pre>
 *   /metadata                                    format int32 (1), the writer's id int32, each record with its length int32
 *   /cluster/id                                  {"id":"mBVp4ZrqSSCHpQ0W7J0kQA"}
 *   /brokers/topics/readings                     {"topic_id":"0K7hBkpDRd2dxHqWQzqUfA","partitions":{"0":[1,2,3]}}
 *   /brokers/topics/readings/partitions/0/state  {"leader":1,"leader_epoch":0,"isr":[1,2,3]}
 *   /config/topics/readings                      {"config":{"retention.ms":"60000"}}
 * </pre>
 *
 * <p>Kafka has only the readable nodes. Its controller reads all of them after an election, and tells the other brokers.
 */
record MetadataNodes(MetadataRecordCodec codec, int writerId) {
    private static final int FORMAT = 1;
    private static final int OP_BYTES = 48;                     // of a request that creates a node, without path and data
    private static final int FAILURE_BYTES = 100;               // what failed brokers can add to the records of a partition
    private static final int FAILURE_BYTES_PER_REPLICA = 30;    // the same, if it has many replicas

    byte[] encode(MetadataImage image) {
        var packet = new Packet().int32(FORMAT).int32(writerId);
        image.toRecords().forEach(record -> packet.data(codec.encode(record)));
        return packet.toBytes();
    }

    /** @throws IOException if the data is damaged, or was written by a newer release */
    MetadataImage decode(byte[] data) throws IOException {
        var bytes = ByteBuffer.wrap(data);
        if (data.length < 2 * Integer.BYTES || bytes.getInt() != FORMAT) {
            throw new IOException("its format is unknown to this release");
        }
        bytes.getInt();
        var records = new ArrayList<MetadataRecord>();
        try {
            while (bytes.hasRemaining()) {
                records.add(codec.decode(ByteBuffer.wrap(Packet.readData(bytes)), records.size()));
            }
        } catch (BufferUnderflowException e) {
            throw new IOException("it ends inside of a record", e);
        }
        return MetadataImage.of(records);
    }

    /** Returns the operations that create all nodes of an image. */
    List<Op> creation(MetadataImage image) {
        var ops = new ArrayList<>(List.of(new Op(Op.Kind.CREATE, Nodes.METADATA, encode(image), Op.ANY_VERSION)));
        readable(image).forEach((path, text) -> ops.add(Op.create(path, text)));
        return ops;
    }

    /** Estimates the size that {@code /metadata} reaches if all brokers fail. */
    long largestSizeInBytes(MetadataImage image) {
        return encode(image).length + image.topics().values().stream().flatMap(topic -> topic.partitions().values().stream())
                .mapToLong(partition -> Math.max(FAILURE_BYTES, FAILURE_BYTES_PER_REPLICA * partition.replicas().size())).sum();
    }

    static long sizeInBytes(List<Op> ops, String root) {
        return ops.stream().mapToLong(op -> OP_BYTES + root.length() + op.path().length() + op.data().length).sum();
    }

    /** Returns the operations that update the readable nodes. Parents are created first, and deleted last. */
    static List<Op> changes(MetadataImage before, MetadataImage after) {
        var old = readable(before);
        var ops = new ArrayList<Op>();
        readable(after).forEach((path, text) -> {
            var oldText = old.remove(path);
            if (!text.equals(oldText)) {
                ops.add(oldText == null ? Op.create(path, text) : Op.set(path, text, Op.ANY_VERSION));
            }
        });
        old.descendingKeySet().forEach(path -> ops.add(Op.delete(path)));
        return ops;
    }

    static NavigableMap<String, String> readable(MetadataImage image) {
        var nodes = new TreeMap<String, String>();
        List.of("/brokers", "/brokers/topics", "/cluster", "/config", "/config/topics").forEach(path -> nodes.put(path, ""));
        nodes.put("/cluster/id", "{\"id\":" + Nodes.quoted(clusterId(image)) + "}");
        for (var topic : image.topics().values()) {
            var path = "/brokers/topics/" + topic.name();
            nodes.put(path, "{\"topic_id\":\"" + topic.id() + "\",\"partitions\":"
                    + object(topic.partitions(), partition -> array(partition.replicas())) + "}");
            nodes.put(path + "/partitions", "");
            topic.partitions().forEach((number, partition) -> {
                nodes.put(path + "/partitions/" + number, "");
                nodes.put(path + "/partitions/" + number + "/state", "{\"leader\":" + partition.leader()
                        + ",\"leader_epoch\":" + partition.leaderEpoch() + ",\"isr\":" + array(partition.isr()) + "}");
            });
            nodes.put("/config/topics/" + topic.name(),
                    "{\"config\":" + object(image.topicConfig(topic.name()), Nodes::quoted) + "}");
        }
        return nodes;
    }

    static String clusterId(MetadataImage image) {
        return image.part(ClusterIdRecord.class).map(ClusterIdRecord::clusterId).orElse("");
    }

    private static <V> String object(Map<?, V> map, Function<V, String> json) {
        return map.entrySet().stream().map(each -> Nodes.quoted(each.getKey().toString()) + ":" + json.apply(each.getValue()))
                .collect(Collectors.joining(",", "{", "}"));
    }

    private static String array(List<Integer> ids) {
        return ids.toString().replace(" ", "");
    }
}
