package brokerfromscratch.playground;

import brokerfromscratch.playground.ClusterScene.Link;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * Something that the reader does. No move takes virtual time, except for those that only let time pass.
 *
 * @param first  a broker, or {@link ClusterScene#PRODUCER} as the end of a link; 0 if the kind has none
 * @param second the other end of a link, or 0
 */
record Move(Kind kind, int first, int second) {
    static final Move SEND = new Move(Kind.SEND, 0, 0);
    static final Move STEP = new Move(Kind.STEP, 0, 0);
    static final Move NEXT = new Move(Kind.NEXT, 0, 0);
    static final Move WAIT = new Move(Kind.WAIT, 0, 0);

    /** The links that can be cut. */
    static final List<Link> LINKS = List.of(new Link(1, 2), new Link(1, 3), new Link(2, 3),
        new Link(ClusterScene.PRODUCER, 1), new Link(ClusterScene.PRODUCER, 2), new Link(ClusterScene.PRODUCER, 3));

    private static final Map<String, Move> BY_WORD = all();

    enum Kind {
        SEND("send"),
        /** Time passes until something happens, but for at most about a second. */
        STEP("step"),
        /** Time passes until something happens. */
        NEXT("next"),
        /** Time passes until nothing more happens. */
        WAIT("wait"),
        LOSE_RECORD("lose-record"), LOSE_COPY("lose-copy"), LOSE_RESPONSE("lose-response"),
        KILL("kill"), POWER("power"), START("start"), PAUSE("pause"), RESUME("resume"), ISOLATE("isolate"), REJOIN("rejoin"),
        CUT("cut"), HEAL("heal");

        private final String word;

        Kind(String word) {
            this.word = word;
        }

        /** Returns the move that this one repairs, which a challenge must allow; or else this one. */
        Kind fault() {
            return this == START ? KILL : this == RESUME ? PAUSE : this == REJOIN ? ISOLATE : this == HEAL ? CUT : this;
        }
    }

    private static Map<String, Move> all() {
        var moves = new ArrayList<Move>();
        for (var kind : Kind.values()) {
            if (kind.compareTo(Kind.KILL) < 0) {
                moves.add(new Move(kind, 0, 0));
            } else if (kind.compareTo(Kind.CUT) < 0) {
                Cluster.IDS.forEach(id -> moves.add(new Move(kind, id, 0)));
            } else {
                LINKS.forEach(link -> moves.add(new Move(kind, link.first(), link.second())));
            }
        }
        var byWord = new TreeMap<String, Move>();
        moves.forEach(move -> byWord.put(move.toString(), move));
        return byWord;
    }

    static Optional<Move> named(String word) {
        return Optional.ofNullable(BY_WORD.get(word));
    }

    static List<Move> every() {
        return List.copyOf(BY_WORD.values());
    }

    boolean isTime() {
        return kind == Kind.STEP || kind == Kind.NEXT || kind == Kind.WAIT;
    }

    Link link() {
        return new Link(first, second);
    }

    /** Returns the word in an address, such as {@code kill-1}, {@code cut-1-2} or {@code cut-p-3}. */
    @Override
    public String toString() {
        return kind.word + (first == 0 ? "" : first == ClusterScene.PRODUCER ? "-p" : "-" + first)
            + (second == 0 ? "" : "-" + second);
    }
}
