package brokerfromscratch.playground.replication;

import static brokerfromscratch.playground.replication.NodeIds.BROKERS;
import static brokerfromscratch.playground.replication.NodeIds.PRODUCER;

import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Something that the reader does. It takes no virtual time.
 *
 * @param first  a broker, or {@link NodeIds#PRODUCER} as the end of a link; 0 if the action has none
 * @param second the other end of a link, or the receiver of a message from {@code first}; or 0
 */
record Move(Action action, int first, int second) {
    static final Move SEND = new Move(Action.SEND, 0, 0);
    /** In the order of their words. */
    static final List<Move> ALL = Stream.of(Action.values()).flatMap(Move::allWith)
        .sorted(Comparator.comparing(Move::toString)).toList();
    private static final Map<String, Move> BY_WORD = ALL.stream().collect(Collectors.toMap(Move::toString, move -> move));

    private static Stream<Move> allWith(Action action) {
        return switch (action) {
            case SEND, LOSE_RECORD, LOSE_COPY, LOSE_RESPONSE -> Stream.of(new Move(action, 0, 0));
            case KILL, POWER, START, PAUSE, RESUME, ISOLATE, REJOIN -> BROKERS.stream().map(id -> new Move(action, id, 0));
            case CUT, HEAL -> Link.CUTTABLE.stream().map(link -> new Move(action, link.first(), link.second()));
            case DROP -> Link.CUTTABLE.stream().flatMap(link ->
                Stream.of(new Move(action, link.first(), link.second()), new Move(action, link.second(), link.first())));
        };
    }

    static Optional<Move> named(String word) {
        return Optional.ofNullable(BY_WORD.get(word));
    }

    Link link() {
        return Link.between(first, second);
    }

    String inWords() {
        return switch (action) {
            case SEND -> "send a record";
            case LOSE_RECORD, LOSE_COPY, LOSE_RESPONSE -> action.word().replace("-", " the next ");
            case KILL, START, PAUSE, RESUME -> action.word() + " broker " + first;
            case POWER -> "cut the power of broker " + first;
            case ISOLATE -> "cut off broker " + first;
            case REJOIN -> "reconnect broker " + first;
            case CUT, HEAL -> action.word() + " " + link().inWords();
            case DROP -> "lose the message from " + NodeIds.inWords(first) + " to " + NodeIds.inWords(second);
        };
    }

    /** Returns the word in an address, such as {@code kill-1}, {@code cut-1-2} or {@code cut-p-3}. */
    @Override
    public String toString() {
        return action.word() + suffix(first) + suffix(second);
    }

    private static String suffix(int end) {
        return switch (end) {
            case 0 -> "";
            case PRODUCER -> "-p";
            default -> "-" + end;
        };
    }
}
