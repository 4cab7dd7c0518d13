package minibroker.simulator;

/** A message from one end of a connection to the other. Packets in one direction never overtake each other. */
sealed interface Packet {
    /** The server has accepted the connection. */
    record Accepted() implements Packet {}

    record Frame(byte[] bytes, long crc) implements Packet {}

    record End(String why) implements Packet {}
}
