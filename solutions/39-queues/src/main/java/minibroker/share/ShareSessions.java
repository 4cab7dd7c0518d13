package minibroker.share;

import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import minibroker.reconciliation.Partition;
import org.apache.kafka.common.protocol.Errors;

/**
 * The share sessions of one broker: from which partitions each member fetches here. A session ends with the connection that has
 * opened it, so the records of a killed worker return before their locks expire. Loop thread only. Kafka:
 * {@code ShareSessionCache}.
 */
public final class ShareSessions {
    private static final int HEAP_BYTES_PER_PARTITION = 256;        // in the session, and in its waiting fetch

    /** The member of a group. */
    record Owner(String groupId, String memberId) {}

    /** One session. Its partitions need not exist, because a client may have newer metadata than this broker. */
    static final class Session {
        final Owner owner;
        final Set<Partition> partitions = new LinkedHashSet<>();
        /** The next response lists these even without records: they are new in the session, or had an error. */
        final Set<Partition> toList = new LinkedHashSet<>();
        final SuspectPortion portion = new SuspectPortion();
        int fetches;                                                // the epoch also counts acknowledgements
        private final String connectionId;
        private int expectedEpoch;

        private Session(Owner owner, String connectionId) {
            this.owner = owner;
            this.connectionId = connectionId;
        }
    }

    private final int maxSessions;
    private final long maxPartitions;
    private final Consumer<Owner> whenClosed;
    private final Map<Owner, Session> sessions = new LinkedHashMap<>();
    private long partitions;

    ShareSessions(int maxSessions, long heapBytes, Consumer<Owner> whenClosed) {
        this.maxSessions = maxSessions;
        this.maxPartitions = heapBytes / HEAP_BYTES_PER_PARTITION;
        this.whenClosed = whenClosed;
    }

    Optional<Session> find(Owner owner) {
        return Optional.ofNullable(sessions.get(owner));
    }

    /** Counts a request that does not change the partitions. Returns {@code NONE}, or the error to answer. */
    Errors advance(Owner owner, int epoch) {
        var error = SessionEpochs.error(find(owner).map(session -> session.expectedEpoch), epoch, false);
        if (error == Errors.NONE && epoch != SessionEpochs.CLOSE) {
            sessions.get(owner).expectedEpoch = SessionEpochs.next(epoch);
        }
        return error;
    }

    /** The same for a ShareFetch, which may open a session, and add and remove partitions. */
    Errors advance(Owner owner, int epoch, String connectionId, Set<Partition> added, Collection<Partition> forgotten) {
        var error = SessionEpochs.error(find(owner).map(session -> session.expectedEpoch), epoch, true);
        if (error != Errors.NONE || epoch == SessionEpochs.CLOSE) {
            return error;
        }
        var session = epoch == SessionEpochs.OPEN ? new Session(owner, connectionId) : sessions.get(owner);
        long before = find(owner).map(old -> old.partitions.size()).orElse(0);
        var after = session.partitions.size() + added.stream().filter(each -> !session.partitions.contains(each)).count();
        if (partitions - before + after > maxPartitions || !sessions.containsKey(owner) && sessions.size() >= maxSessions) {
            return Errors.SHARE_SESSION_LIMIT_REACHED;
        }
        added.stream().filter(each -> !session.partitions.contains(each)).forEach(session.toList::add);
        session.partitions.addAll(added);
        forgotten.forEach(session.partitions::remove);
        forgotten.forEach(session.toList::remove);
        session.expectedEpoch = SessionEpochs.next(epoch);
        partitions += session.partitions.size() - before;
        sessions.put(owner, session);
        return Errors.NONE;
    }

    /** Ends a session, unless it has ended with its connection. */
    void close(Owner owner) {
        Optional.ofNullable(sessions.remove(owner)).ifPresent(session -> {
            partitions -= session.partitions.size();
            whenClosed.accept(owner);
        });
    }

    /** Ends the sessions that this connection has opened. */
    public void connectionClosed(String connectionId) {
        sessions.values().stream().filter(session -> session.connectionId.equals(connectionId)).toList()
                .forEach(session -> close(session.owner));
    }

    int size() {
        return sessions.size();
    }

    long partitions() {
        return partitions;
    }
}
