package minibroker.reconciliation;

import java.util.List;
import java.util.stream.Stream;

/**
 * What a member has said about itself. In a {@link Heartbeat}, null and -1 mean that a field is unchanged.
 *
 * @param instanceId         the {@code group.instance.id} of a static member; otherwise null
 * @param topics             as {@link #sorted} returns them
 * @param regex              selects more topics; empty if there is none
 * @param rebalanceTimeoutMs how long the member may take to give up partitions
 * @param assignor           the name of the {@link Assignor} that it asks for; null if it does not care
 * @param classic            null for a member with {@code group.protocol=consumer}
 */
record Member(String instanceId, String rackId, String clientId, String clientHost, List<String> topics, String regex,
        int rebalanceTimeoutMs, String assignor, ClassicMemberMetadata classic) {

    static final int UNCHANGED = -1;
    static final Member NEW = new Member(null, null, "", "", List.of(), "", UNCHANGED, null, null);

    /** Returns the names sorted, and without duplicates. */
    static List<String> sorted(Stream<String> topics) {
        return topics.sorted().distinct().toList();
    }

    Member withTopics(List<String> names) {
        return new Member(instanceId, rackId, clientId, clientHost, names, regex, rebalanceTimeoutMs, assignor, classic);
    }

    boolean isClassic() {
        return classic != null;
    }

    /** Returns this member with those fields that a heartbeat has. */
    Member updatedBy(Member sent) {
        return new Member(or(sent.instanceId, instanceId), or(sent.rackId, rackId), or(sent.clientId, clientId), sent.clientHost,
                or(sent.topics, topics), or(sent.regex, regex),
                sent.rebalanceTimeoutMs == UNCHANGED ? rebalanceTimeoutMs : sent.rebalanceTimeoutMs, or(sent.assignor, assignor),
                sent.classic);
    }

    private static <T> T or(T sentOrNull, T known) {
        return sentOrNull == null ? known : sentOrNull;
    }
}
