package brokerfromscratch.playground.groups;

import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Something that the reader does. It takes no time on the game's clock.
 *
 * @param target the index of a key, the number of a consumer, or 0
 */
record Move(Action action, int target) {
    static final Move ADD_PARTITION = new Move(Action.ADD_PARTITION, 0);
    static final int BURST_RECORDS = 3;
    static final List<Move> ALL = Stream.of(Action.values()).flatMap(Move::allWith).toList();

    private static Stream<Move> allWith(Action action) {
        var targets = switch (action) {
            case SEND, BURST -> IntStream.range(0, Reading.KEYS.size());
            case ADD_PARTITION -> IntStream.of(0);
            case START, STOP, CRASH, SLOW, FAST -> IntStream.rangeClosed(1, GroupSetup.MOST_CONSUMERS);
        };
        return targets.mapToObj(target -> new Move(action, target));
    }

    static Optional<Move> named(String word) {
        return ALL.stream().filter(move -> move.toString().equals(word)).findFirst();
    }

    /** Returns how many records a move sends, if it sends any. */
    int records() {
        return action == Action.BURST ? BURST_RECORDS : 1;
    }

    String inWords() {
        return switch (action) {
            case SEND -> "send " + Reading.KEYS.get(target);
            case BURST -> "send " + Reading.KEYS.get(target) + " three times";
            case ADD_PARTITION -> "add a partition";
            case SLOW -> "slow down consumer " + target;
            case FAST -> "speed up consumer " + target;
            case START, STOP, CRASH -> action.word() + " consumer " + target;
        };
    }

    /** Returns the word in an address, such as {@code send-a} or {@code crash-2}. */
    @Override
    public String toString() {
        return switch (action) {
            case SEND, BURST -> action.word() + "-" + Reading.KEYS.get(target).charAt(0);
            case ADD_PARTITION -> action.word();
            case START, STOP, CRASH, SLOW, FAST -> action.word() + "-" + target;
        };
    }
}
