// since::36
package ownbroker;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.ThreadLocalRandom;

/**
 * Raft's election (section 5.2 of the paper). A node votes once in a term, and a leader needs a majority. Two majorities have a
 * node in common, so a term has at most one leader.
 *
 * <pre>
 *   FOLLOWER ──no heartbeat──▶ CANDIDATE ──a majority votes──▶ LEADER
 *       ▲──── a higher term, or a leader, or no majority answers ───┘
 * </pre>
 */
final class Election {
    enum Role { FOLLOWER, CANDIDATE, LEADER }

    private static final long TIMEOUT_MS = 1_000;
    private static final long SUPPORT_LASTS_MS = 3_000;

    private final int self;
    private final int voters;
    private final Path file;
    /** When each of the others has last voted for us, or has answered our heartbeat, in this term. */
    private final Map<Integer, Long> supportedAtMs = new HashMap<>();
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
            var saved = Files.readString(file).split(" ");
            term = Integer.parseInt(saved[0]);
            votedFor = Integer.parseInt(saved[1]);
        }
        restartTimer();
    }

    int term() {
        return term;
    }

    Role role() {
        return role;
    }

    /** A leader that was paused does not know what has happened meanwhile, so it needs recent answers to name itself. */
    int leaderId() {
        return role == Role.LEADER && !hasMajority() ? Cluster.NOBODY : leaderId;
    }

    void tick() {
        if (role == Role.LEADER && !hasMajority()) {
            become(Role.FOLLOWER, Cluster.NOBODY);
            restartTimer();
        } else if (role != Role.LEADER && State.nowMs() > deadlineMs) {
            save(term + 1, self);
            become(Role.CANDIDATE, Cluster.NOBODY);
            restartTimer();
        }
    }

    // tag::vote[]
    /** Adopts the term of any message, if it is higher. */
    void observe(int otherTerm) {
        if (otherTerm > term) {
            if (role == Role.LEADER) {
                restartTimer();
            }
            save(otherTerm, Cluster.NOBODY);
            become(Role.FOLLOWER, Cluster.NOBODY);
        }
    }

    /** Returns true if this candidate of the current term gets our vote. */
    boolean voteFor(int candidate) {
        if (votedFor == Cluster.NOBODY) {
            save(term, candidate);
            restartTimer();
        }
        return votedFor == candidate;
    }
    // end::vote[]

    /** Notes a heartbeat of the leader of the current term. */
    void follow(int leader) {
        become(Role.FOLLOWER, leader);
        restartTimer();
    }

    /** Counts a vote, or the answer to a heartbeat. Returns true if we have won the election with it. */
    boolean countSupport(int node) {
        supportedAtMs.put(node, State.nowMs());
        var hasWon = role == Role.CANDIDATE && hasMajority();
        if (hasWon) {
            become(Role.LEADER, self);
        }
        return hasWon;
    }

    private boolean hasMajority() {
        return 1 + supportedAtMs.values().stream().filter(at -> State.nowMs() - at < SUPPORT_LASTS_MS).count() > voters / 2;
    }

    private void become(Role next, int leader) {
        if (next != role || leader != leaderId) {
            System.out.println("term " + term + ": " + next + (leader == Cluster.NOBODY ? "" : ", the leader is " + leader));
        }
        role = next;
        leaderId = leader;
    }

    /** The time is random, so that one node is usually the first, and gets all votes. */
    private void restartTimer() {
        deadlineMs = State.nowMs() + TIMEOUT_MS + ThreadLocalRandom.current().nextLong(TIMEOUT_MS);
    }

    // tag::save[]
    /** Returns when the vote is on the disk. A node that forgets it in a crash could vote twice in one term. */
    private void save(int newTerm, int candidate) {
        var fresh = file.resolveSibling("vote.new");
        Journal.orStop(() -> {
            Files.writeString(fresh, newTerm + " " + candidate, StandardOpenOption.CREATE, StandardOpenOption.TRUNCATE_EXISTING,
                StandardOpenOption.SYNC);
            Files.move(fresh, file, StandardCopyOption.ATOMIC_MOVE);
        });
        term = newTerm;
        votedFor = candidate;
        supportedAtMs.clear();
    }
    // end::save[]
}
