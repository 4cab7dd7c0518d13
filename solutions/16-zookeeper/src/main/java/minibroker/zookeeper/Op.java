package minibroker.zookeeper;

import java.nio.charset.StandardCharsets;

/** One operation of a {@linkplain ZooKeeperClient#write transaction}. */
public record Op(Kind kind, String path, byte[] data, int version) {
    /** Matches every version of a node. */
    public static final int ANY_VERSION = -1;

    public enum Kind { CREATE, CREATE_EPHEMERAL, SET, DELETE, CHECK }

    private Op(Kind kind, String path, String text, int version) {
        this(kind, path, text.getBytes(StandardCharsets.UTF_8), version);
    }

    /** Creates a node that stays until somebody deletes it. Fails if it exists. */
    public static Op create(String path, String text) {
        return new Op(Kind.CREATE, path, text, ANY_VERSION);
    }

    /** Creates a node that ZooKeeper deletes when this session ends. Fails if it exists. */
    public static Op createEphemeral(String path, String text) {
        return new Op(Kind.CREATE_EPHEMERAL, path, text, ANY_VERSION);
    }

    /** Replaces the data of a node, which adds 1 to its version. Fails unless the node has this version before. */
    public static Op set(String path, String text, int version) {
        return new Op(Kind.SET, path, text, version);
    }

    /** Deletes a node. Fails if it does not exist, or has children. */
    public static Op delete(String path) {
        return new Op(Kind.DELETE, path, "", ANY_VERSION);
    }

    /** Changes nothing, but fails unless the node has this version. */
    public static Op check(String path, int version) {
        return new Op(Kind.CHECK, path, "", version);
    }
}
