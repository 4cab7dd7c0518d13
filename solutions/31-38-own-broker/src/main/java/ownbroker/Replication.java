// since::37
package ownbroker;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.apache.kafka.common.protocol.ApiMessage;

/**
 * Raft's replication (sections 5.3 and 5.4 of the paper). An entry is committed when a majority has it, and only then does any
 * node apply it. If two journals have an entry of the same term at the same index, they are equal up to there.
 *
 * <pre>
 *   leader     | 1 | 1 | 2 | 2 | 2 |      the terms of the entries
 *   follower   | 1 | 1 | 2 |
 *   follower   | 1 |       ^ committed
 * </pre>
 */
final class Replication {
    private static final int MAX_EXCERPT_BYTES = 1024 * 1024;

    private final Journal journal;
    private final State state;
    private final int voters;
    /** How many entries are committed and applied. It is 0 after a start, until a leader says more. */
    private int committed;

    // Only a leader uses these.
    private int term;
    /** For each follower, the index of the next entry to send. It is a guess until the follower has accepted something. */
    private final Map<Integer, Integer> next = new HashMap<>();
    /** For each follower, how many of our entries it has for sure. */
    private final Map<Integer, Integer> matching = new HashMap<>();
    /** The responses for which clients wait, by the index of their request. */
    private final Map<Integer, CompletableFuture<ApiMessage>> waiting = new HashMap<>();

    Replication(Journal journal, State state, int voters) {
        this.journal = journal;
        this.state = state;
        this.voters = voters;
    }

    // ---- the leader ----

    // tag::lead[]
    void lead(int newTerm) {
        term = newTerm;
        next.clear();
        matching.clear();
        propose(new byte[0]);           // when this entry is committed, all earlier ones are, too // since::38
    }
    // end::lead[]

    /** Appends a request to our journal. The result is its response, when it has been applied. */
    CompletableFuture<ApiMessage> propose(byte[] request) {
        var response = new CompletableFuture<ApiMessage>();
        waiting.put(journal.size(), response);
        journal.append(new Entry(term, request));
        journal.force();
        state.notifyAll();
        return response;
    }

    boolean hasMoreFor(int follower) {
        return nextFor(follower) < journal.size();
    }

    Excerpt excerptFor(int follower) {
        var start = nextFor(follower);
        var entries = new ArrayList<Entry>();
        for (int index = start, bytes = 0; index < journal.size() && bytes < MAX_EXCERPT_BYTES; index++) {
            entries.add(journal.read(index));
            bytes += entries.get(index - start).request().length;
        }
        return new Excerpt(start, journal.termBefore(start), committed, entries);
    }

    private int nextFor(int follower) {
        return next.computeIfAbsent(follower, unknown -> journal.size());
    }

    // tag::on-answer[]
    void onAnswer(int follower, Excerpt sent, boolean isAccepted) {
        if (!isAccepted) {
            next.put(follower, sent.start() / 2);           // few tries, and it skips the entries that it has
            return;
        }
        next.put(follower, sent.end());
        matching.put(follower, sent.end());
        var onMajority = matching.values().stream().sorted(Comparator.reverseOrder()).skip(voters / 2 - 1).findFirst().orElse(0);
        if (journal.termBefore(onMajority) == term) {       // an entry of an earlier term can still be replaced
            commitUpTo(onMajority);
        }
    }
    // end::on-answer[]

    // ---- a follower ----

    // tag::accept[]
    /** Stores the leader's entries. Returns false if they do not continue our journal. */
    boolean accept(Excerpt excerpt) {
        waiting.clear();                                    // if we were the leader, other requests may get these indexes
        if (excerpt.start() > journal.size() || journal.termBefore(excerpt.start()) != excerpt.termBefore()) {
            return false;
        }
        for (int index = excerpt.start(); index < excerpt.end(); index++) {
            var entry = excerpt.entries().get(index - excerpt.start());
            // tag::truncate[]
            // since::38
            if (index < journal.size() && journal.termBefore(index + 1) != entry.term()) {
                journal.truncate(index);
            }
            // end::38
            // end::truncate[]
            if (index == journal.size()) {
                journal.append(entry);
            }
        }
        if (!excerpt.entries().isEmpty()) {
            journal.force();
        }
        commitUpTo(Math.min(excerpt.committed(), excerpt.end()));
        return true;
    }
    // end::accept[]

    // ---- both ----

    private void commitUpTo(int count) {
        for (; committed < count; committed++) {
            var response = journal.read(committed).applyTo(state);
            var client = waiting.remove(committed);
            if (client != null) {
                client.complete(response);
            }
        }
    }

    Excerpt end() {
        return new Excerpt(journal.size(), journal.termBefore(journal.size()), committed, List.of());
    }
    // since::38

    // tag::newer[]
    /** Returns true if we may have a committed entry that a journal with this end lacks. */
    boolean isNewerThan(Excerpt other) {
        var ours = end();
        return ours.termBefore() == other.termBefore() ? ours.start() > other.start() : ours.termBefore() > other.termBefore();
    }
    // end::newer[]

    boolean hasCommittedIn(int someTerm) {
        return committed > 0 && journal.termBefore(committed) == someTerm;
    }
    // end::38
}
