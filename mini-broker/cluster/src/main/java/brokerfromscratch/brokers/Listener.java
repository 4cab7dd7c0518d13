package brokerfromscratch.brokers;

/** The listeners that a node can have, in the order of their ports. */
public enum Listener {
    /** For clients, and for the other nodes unless there is {@link #BROKERS}. Each node has it. */
    CLIENTS("PLAINTEXT"),
    /** For the quorum. */
    QUORUM("CONTROLLER"),
    /** For replication. */
    BROKERS("BROKERS"),
    /** For the clients on another site. */
    REMOTE("REMOTE");

    final String nameInSettings;

    Listener(String nameInSettings) {
        this.nameInSettings = nameInSettings;
    }
}
