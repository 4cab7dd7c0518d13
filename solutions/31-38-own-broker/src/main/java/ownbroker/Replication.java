package ownbroker;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.Errors;

/**
 * Raft's replication (sections 5.3 and 5.4 of the paper). No node applies an entry before it is
 * committed. If two journals have the same term at the same index, they are equal up to there.
 */
final class Replication {
    private static final int EXCERPT_BYTES = 1024 * 1024;
    private static final int MAX_REQUEST_BYTES = 32 * 1024 * 1024;

    private final Journal journal;
    private final State state;
    private final int voters;
    /** How many entries are committed and applied. After a start it is 0. */
    private int committed;

    // Only a leader uses the next four fields.
    private int term;
    /** For each follower, the index of the next entry to send. At first it is a guess. */
    private final Map<Integer, Integer> next = new HashMap<>();
    /** For each follower that has accepted an excerpt, how many of our entries it has. */
    private final Map<Integer, Integer> matching = new HashMap<>();
    /** The responses for which clients wait, by the index of their request. */
    private final Map<Integer, CompletableFuture<Optional<ApiMessage>>> waiting = new HashMap<>();

    Replication(Journal journal, State state, int voters) {
        this.journal = journal;
        this.state = state;
        this.voters = voters;
    }

    int size() {
        return journal.size();
    }

    int committed() {
        return committed;
    }

    /** Returns an empty excerpt that tells another node where our journal ends. */
    Excerpt journalEnd() {
        return new Excerpt(size(), journal.termAt(size() - 1), committed, List.of());
    }

    void lead(int newTerm) {
        term = newTerm;
        next.clear();
        matching.clear();
        // When this empty entry is committed, all earlier entries are, too.
        propose(new byte[0]);
    }

    /** Appends a request to the leader's journal. The future completes when it is applied. */
    CompletableFuture<Optional<ApiMessage>> propose(byte[] request) {
        // An entry that does not fit into a frame would block all entries after it.
        if (request.length > MAX_REQUEST_BYTES) {
            throw Errors.MESSAGE_TOO_LARGE.exception();
        }
        var response = new CompletableFuture<Optional<ApiMessage>>();
        waiting.put(size(), response);
        journal.append(new Entry(term, request));
        journal.force();
        state.notifyAll();
        return response;
    }

    boolean isUpToDate(int follower) {
        return matching.getOrDefault(follower, -1) == size();
    }

    /** Returns what to send next. It has no entries until we know where the journals agree. */
    Excerpt excerptFor(int follower) {
        int start = next.getOrDefault(follower, size());
        var entries = matching.containsKey(follower) ? entriesFrom(start) : List.<Entry>of();
        return new Excerpt(start, journal.termAt(start - 1), committed, entries);
    }

    private List<Entry> entriesFrom(int start) {
        var entries = new ArrayList<Entry>();
        var bytes = 0;
        for (int index = start; index < size() && bytes < EXCERPT_BYTES; index++) {
            var entry = journal.read(index);
            entries.add(entry);
            bytes += entry.request().length;
        }
        return entries;
    }

    /** Stores the leader's entries. Returns false if they do not continue our journal. */
    boolean accept(Excerpt excerpt) {
        // If we were the leader, other requests may get the indexes for which our clients wait.
        waiting.clear();
        if (!fits(excerpt)) {
            return false;
        }
        makeRoomFor(excerpt);
        store(excerpt);
        return true;
    }

    /** Returns true if our journal surely equals the leader's up to the excerpt's start. */
    private boolean fits(Excerpt excerpt) {
        var start = excerpt.start();
        return start <= size() && journal.termAt(start - 1) == excerpt.termBefore();
    }

    /** Removes what stands in the way of an excerpt that fits. */
    private void makeRoomFor(Excerpt excerpt) {
        for (int index = excerpt.start(); index < Math.min(excerpt.end(), size()); index++) {
            if (journal.termAt(index) != excerpt.entries().get(index - excerpt.start()).term()) {
                journal.truncate(index);
            }
        }
    }

    /** Does all that a follower must do with an excerpt that fits, before it says YES. */
    private void store(Excerpt excerpt) {
        for (int index = size(); index < excerpt.end(); index++) {
            journal.append(excerpt.entries().get(index - excerpt.start()));
        }
        if (!excerpt.entries().isEmpty()) {
            journal.force();
        }
        commitUpTo(Math.min(excerpt.committed(), excerpt.end()));
    }

    /** Handles a follower's NO: chooses where the next excerpt for it starts. */
    void onRefused(int follower, Excerpt sent, int followerSize) {
        next.put(follower, Math.min(sent.start() - 1, followerSize));
        matching.remove(follower);
    }

    /** Handles a follower's YES: notes its progress, and commits what is now safe. */
    void onAccepted(int follower, Excerpt sent) {
        next.put(follower, sent.end());
        matching.put(follower, sent.end());
        var copies = 1 + matching.values().stream().filter(count -> count >= sent.end()).count();
        // An entry of an earlier term can still be replaced, even if a majority has it.
        if (copies > voters / 2 && journal.termAt(sent.end() - 1) == term) {
            commitUpTo(sent.end());
        }
    }

    private void commitUpTo(int count) {
        while (committed < count) {
            var response = journal.read(committed).applyTo(state);
            var client = waiting.remove(committed);
            if (client != null) {
                client.complete(response);
            }
            committed++;
        }
    }

    /** Returns true if our state surely has all that was committed before this term. */
    boolean hasCommittedIn(int someTerm) {
        return committed > 0 && journal.termAt(committed - 1) == someTerm;
    }

    /** Returns true if we may have a committed entry that a journal with this end lacks. */
    boolean isNewerThan(Excerpt otherEnd) {
        var lastTerm = journal.termAt(size() - 1);
        if (lastTerm != otherEnd.termBefore()) {
            return lastTerm > otherEnd.termBefore();
        }
        return size() > otherEnd.start();
    }
}
