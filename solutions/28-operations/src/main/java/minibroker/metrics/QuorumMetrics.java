package minibroker.metrics;

import java.util.Locale;
import java.util.TreeMap;
import minibroker.election.QuorumState;
import minibroker.quorum.QuorumJournal;
import minibroker.quorum.QuorumObserver;
import minibroker.runtime.Clock;

/**
 * The metrics of one node of the Raft quorum. Loop thread only. Kafka: {@code KafkaRaftMetrics}, and the {@code Selector} of
 * {@code KafkaNetworkChannel}.
 */
public final class QuorumMetrics implements QuorumObserver {
    private static final String RAFT = "kafka.server:type=raft-metrics";
    private static final String CHANNEL = "kafka.server:type=raft-channel-metrics";

    private final QuorumJournal journal;
    private final Clock clock;
    private final Meter appended;
    private final Meter fetched;
    private final Meter commits;
    private final Meter commitNanos;
    private final TreeMap<Long, Long> appendedNanos = new TreeMap<>();         // by the end of each uncommitted batch
    private long requests;
    private long responses;
    private long bytesOut;
    private long bytesIn;

    private QuorumMetrics(QuorumJournal journal, Clock clock) {
        this.journal = journal;
        this.clock = clock;
        this.appended = new Meter(clock.nanos());
        this.fetched = new Meter(clock.nanos());
        this.commits = new Meter(clock.nanos());
        this.commitNanos = new Meter(clock.nanos());
    }

    /** Adds the metrics, and counts from now on. */
    public static void addTo(Metrics metrics, QuorumJournal journal, Clock clock) {
        var quorum = new QuorumMetrics(journal, clock);
        journal.observeWith(quorum);
        metrics.add(quorum::addTo);
    }

    /** As in Kafka, the latency is NaN on a node that has committed nothing as the leader. */
    private void addTo(Metrics.Copy copy) {
        var status = journal.status();
        var now = clock.nanos();
        copy.attribute(RAFT, "current-state", new Metrics.State(stateName(status)));
        copy.attribute(RAFT, "current-leader", journal.leaderId());
        copy.attribute(RAFT, "current-epoch", journal.epoch());
        copy.attribute(RAFT, "current-vote", status.votedId());
        copy.attribute(RAFT, "high-watermark", status.highWatermark());
        copy.attribute(RAFT, "log-end-offset", status.logEnd().offset());
        copy.attribute(RAFT, "log-end-epoch", status.logEnd().epoch());
        copy.attribute(RAFT, "append-records-rate", appended.oneMinuteRate(now));
        copy.attribute(RAFT, "fetch-records-rate", fetched.oneMinuteRate(now));
        copy.attribute(RAFT, "commit-latency-avg", commitNanos.oneMinuteRate(now) / commits.oneMinuteRate(now) / 1e6);
        copy.attribute(CHANNEL, "request-total", requests);
        copy.attribute(CHANNEL, "response-total", responses);
        copy.attribute(CHANNEL, "outgoing-byte-total", bytesOut);
        copy.attribute(CHANNEL, "incoming-byte-total", bytesIn);
    }

    private String stateName(QuorumJournal.Status status) {
        var isUnattached = status.role() == QuorumState.Role.FOLLOWER && journal.leaderId() == QuorumState.NOBODY;
        return isUnattached ? "unattached" : status.role().name().toLowerCase(Locale.ROOT);
    }

    @Override
    public void appended(long offset, long endOffset) {
        appended.mark(endOffset - offset);
        appendedNanos.put(endOffset, clock.nanos());
    }

    @Override
    public void fetched(long records) {
        fetched.mark(records);
        appendedNanos.clear();                                 // another node leads, and may have replaced these batches
    }

    @Override
    public void committed(long endOffset) {
        while (!appendedNanos.isEmpty() && appendedNanos.firstKey() <= endOffset) {
            commits.mark(1);
            commitNanos.mark(clock.nanos() - appendedNanos.pollFirstEntry().getValue());
        }
    }

    @Override
    public void sent(int bytes) {
        requests++;
        bytesOut += bytes;
    }

    @Override
    public void received(int bytes) {
        responses++;
        bytesIn += bytes;
    }
}
