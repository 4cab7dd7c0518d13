package brokerfromscratch.testkit.outside;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Random;
import java.util.SplittableRandom;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * One line of a schedule in the {@link Examination}: some nodes are killed, paused or cut off, and then those return that were
 * away before. A move names nodes by their role, because no seed decides who wins an election. Each move is possible after each
 * other one, so any part of a schedule is a schedule, too.
 */
enum Move {
    KILL_LEADER(8), PAUSE_LEADER(3), KILL_FOLLOWER(2), PAUSE_FOLLOWER(1),
    /** After these two, nobody returns, so the leader is alone, and can commit nothing. */
    KILL_FOLLOWERS(7), PAUSE_FOLLOWERS(2),
    /** After these two, all nodes return. */
    KILL_ALL(2), PAUSE_ALL(1),
    /** Clients still reach a node that is cut off from the others. */
    CUT_LEADER(0), CUT_FOLLOWER(0),
    /** These cut one way: nothing arrives from a mute node, and nothing arrives at a deaf one. */
    MUTE_LEADER(0), DEAFEN_LEADER(0),
    /** Takes no node away. All messages between the nodes are late, until the end of the next move. */
    DELAY_ALL(0);

    private static final int KILLS_AND_PAUSES = 8;

    private final int weight;

    Move(int weight) {
        this.weight = weight;
    }

    /** Returns kills and pauses, followed by a cut, a one-way cut, a delay and one more move in a random order. */
    static List<Move> schedule(long seed) {
        var random = new SplittableRandom(seed);
        var moves = new ArrayList<Move>();
        while (moves.size() < KILLS_AND_PAUSES) {
            var isAlone = !moves.isEmpty() && moves.get(moves.size() - 1).leavesLeaderAlone();
            var lots = Stream.of(values()).filter(move -> !(isAlone && move.leavesLeaderAlone()))
                .flatMap(move -> Stream.generate(() -> move).limit(move.weight)).toList();
            moves.add(lots.get(random.nextInt(lots.size())));
        }
        var last = new ArrayList<>(List.of(CUT_LEADER, seed % 2 == 0 ? MUTE_LEADER : DEAFEN_LEADER,
            random.nextBoolean() ? CUT_FOLLOWER : KILL_LEADER));
        Collections.shuffle(last, new Random(random.nextLong()));
        last.add(random.nextInt(last.size()), DELAY_ALL);
        moves.addAll(last);
        return moves;
    }

    /** Reads what {@link #typed} has written. */
    static List<Move> parse(String typed) {
        return Stream.of(typed.split(",", -1)).map(String::strip)
            .map(word -> Stream.of(values()).filter(move -> move.toString().equals(word)).findFirst()
                .orElseThrow(() -> new IllegalArgumentException("'%s' is no move. A schedule has some of these, with commas: %s"
                    .formatted(word, typed(List.of(values()))))))
            .toList();
    }

    static String typed(List<Move> moves) {
        return moves.stream().map(Move::toString).collect(Collectors.joining(","));
    }

    boolean pauses() {
        return name().startsWith("PAUSE");
    }

    /** Returns true if nothing that its victim sends arrives. */
    boolean mutes() {
        return this == CUT_LEADER || this == CUT_FOLLOWER || this == MUTE_LEADER;
    }

    /** Returns true if nothing arrives at its victim. */
    boolean deafens() {
        return this == CUT_LEADER || this == CUT_FOLLOWER || this == DEAFEN_LEADER;
    }

    boolean cuts() {
        return mutes() || deafens();
    }

    boolean needsLinks() {
        return cuts() || this == DELAY_ALL;
    }

    boolean leavesLeaderAlone() {
        return this == KILL_FOLLOWERS || this == PAUSE_FOLLOWERS;
    }

    /** Returns the nodes that this move takes away. {@code awake} includes the leader. */
    List<Integer> victims(int leader, List<Integer> awake) {
        var followers = awake.stream().filter(node -> node != leader);
        return switch (this) {
            case KILL_LEADER, PAUSE_LEADER, CUT_LEADER, MUTE_LEADER, DEAFEN_LEADER -> List.of(leader);
            case KILL_FOLLOWER, PAUSE_FOLLOWER, CUT_FOLLOWER -> followers.limit(1).toList();
            case KILL_FOLLOWERS, PAUSE_FOLLOWERS -> followers.toList();
            case KILL_ALL, PAUSE_ALL -> awake;
            case DELAY_ALL -> List.of();
        };
    }

    @Override
    public String toString() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }
}
