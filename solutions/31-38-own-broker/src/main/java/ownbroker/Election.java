package ownbroker;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.ThreadLocalRandom;
import org.apache.kafka.common.utils.Utils;

/**
 * Raft's election (section 5.2 of the paper). A node votes once in a term, and a leader needs a
 * majority. Two majorities have a node in common, so a term has at most one leader.
 */
final class Election {
    enum Role { FOLLOWER, CANDIDATE, LEADER }

    private static final long TIMEOUT_MS = 1_000;
    private static final long SUPPORT_LASTS_MS = 3_000;

    private final int self;
    private final int voters;
    private final Path file;
    /** The other nodes that support us in this term, and when they last showed it. */
    private final Map<Integer, Long> supportedAtMs = new HashMap<>();
    private final Map<Integer, Long> askedAtMs = new HashMap<>();
    private int term;
    private int votedFor = Cluster.NOBODY;
    private Role role = Role.FOLLOWER;
    private int leaderId = Cluster.NOBODY;
    private long deadlineMs;

    Election(Settings settings) throws IOException {
        self = settings.self().id();
        voters = settings.voters().size();
        file = settings.logDir().resolve("vote");
        if (Files.exists(file)) {
            var saved = Files.readString(file).strip().split(" ");
            term = Integer.parseInt(saved[0]);
            votedFor = Integer.parseInt(saved[1]);
        }
        restartTimer();
    }

    /** Chooses a random time, so that one node is usually the first, and gets all votes. */
    private void restartTimer() {
        deadlineMs = State.nowMs() + TIMEOUT_MS + ThreadLocalRandom.current().nextLong(TIMEOUT_MS);
    }

    int term() {
        return term;
    }

    Role role() {
        return role;
    }

    int leaderId() {
        // After a pause, a request can arrive before the next tick.
        return role == Role.LEADER && !hasMajority() ? Cluster.NOBODY : leaderId;
    }

    void tick() {
        if (role == Role.LEADER && !hasMajority()) {
            become(Role.FOLLOWER, Cluster.NOBODY);
            restartTimer();
        }
        checkTimer();
    }

    /** Begins an election if one is needed now. */
    private void checkTimer() {
        if (role != Role.LEADER && State.nowMs() > deadlineMs) {
            setVote(term + 1, self);
            become(Role.CANDIDATE, Cluster.NOBODY);
            restartTimer();
        }
    }

    private void setVote(int newTerm, int candidate) {
        Disk.runOrStop(() -> save(newTerm + " " + candidate));
        term = newTerm;
        votedFor = candidate;
        supportedAtMs.clear();
    }

    /** Replaces the file in one step, so that a crash leaves the old vote or the new one. */
    private void save(String vote) throws IOException {
        var draft = file.resolveSibling("vote.new");
        Files.writeString(draft, vote, StandardOpenOption.CREATE,
            StandardOpenOption.TRUNCATE_EXISTING, StandardOpenOption.SYNC);
        Files.move(draft, file, StandardCopyOption.ATOMIC_MOVE);
        Utils.flushDir(file.getParent());
    }

    private void become(Role next, int leader) {
        if (next != role || leader != leaderId) {
            var suffix = leader == Cluster.NOBODY ? "" : ", the leader is " + leader;
            System.out.println("term " + term + ": " + next + suffix);
        }
        role = next;
        leaderId = leader;
    }

    /** Adopts the term of any message, if it is higher than ours. */
    void observe(int otherTerm) {
        if (otherTerm > term) {
            if (role == Role.LEADER) {
                restartTimer();
            }
            setVote(otherTerm, Cluster.NOBODY);
            become(Role.FOLLOWER, Cluster.NOBODY);
        }
    }

    /** Returns true if this candidate of the current term gets our vote. */
    boolean voteFor(int candidate) {
        if (votedFor == Cluster.NOBODY) {
            setVote(term, candidate);
            restartTimer();
        }
        return votedFor == candidate;
    }

    /** Notes a heartbeat from the leader of the current term. */
    void follow(int leader) {
        become(Role.FOLLOWER, leader);
        restartTimer();
    }

    void noteAsking(int node) {
        askedAtMs.put(node, State.nowMs());
    }

    void noteSupport(int node) {
        // The answer may have waited in our socket during a pause, so it counts from our asking.
        supportedAtMs.put(node, askedAtMs.get(node));
    }

    /** Returns true if this node can still count on a majority. */
    private boolean hasMajority() {
        var others = supportedAtMs.values().stream()
            .filter(atMs -> State.nowMs() - atMs < SUPPORT_LASTS_MS).count();
        return 1 + others > voters / 2;
    }

    boolean hasWon() {
        return role == Role.CANDIDATE && hasMajority();
    }

    void lead() {
        become(Role.LEADER, self);
    }
}
