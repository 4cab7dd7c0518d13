package ministreams;

import java.util.List;

/**
 * The nodes between two topics, {@code source} and {@code sink}.
 *
 * @param changelog the topic with the changes of the store; null if no node needs a store
 */
public record SubTopology(String source, List<Node> nodes, String changelog, String sink) {}
