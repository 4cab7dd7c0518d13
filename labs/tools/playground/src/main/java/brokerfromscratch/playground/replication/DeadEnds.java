package brokerfromscratch.playground.replication;

import static brokerfromscratch.playground.replication.NodeIds.BROKERS;

import java.util.Optional;
import java.util.function.Predicate;

/**
 * Recognises games that no further move can win, because the reader has used up something that the goal needs. It knows only
 * the certain cases, and these hold only for our broker, with the challenge's own settings.
 */
record DeadEnds(GameHistory history) {
    /** Returns the reason if a quiet game of this challenge is at a dead end. */
    Optional<String> find(String challenge) {
        if (history.now().writes().isWaiting()) {
            return Optional.empty();
        }
        return switch (challenge) {
            case "one-kill" -> killIsSpent().or(this::lettersAreSpent);
            case "acks-all", "unbreakable" -> powerCutIsSpent();
            case "twice", "two-leaders", "no-majority" -> lettersAreSpent();
            case "acks-1", "vanish" -> haveAllRecords(history.now()::hasReplica) ? lettersAreSpent() : Optional.empty();
            default -> Optional.empty();
        };
    }

    private Optional<String> killIsSpent() {
        var isRepaired = history.hasMade(Action.START) && history.now().leadership().isr().equals(BROKERS);
        return isRepaired ? Optional.of("You have used your one kill, and that broker is back.") : Optional.empty();
    }

    /** A power cut can still do harm for as long as a broker that lacks a record may be elected. */
    private Optional<String> powerCutIsSpent() {
        var isSpent = history.hasMade(Action.POWER) && haveAllRecords(history.now().leadership()::isCandidate);
        return isSpent ? Optional.of("You have used your one power cut, and no other move destroys a copy.") : Optional.empty();
    }

    private Optional<String> lettersAreSpent() {
        var areSpent = history.now().writes().records() == Readings.MOST;
        return areSpent ? Optional.of("You need another record, but no letters are left.") : Optional.empty();
    }

    /** Returns true if each of these brokers has every acknowledged record. */
    private boolean haveAllRecords(Predicate<Integer> which) {
        var now = history.now();
        var brokers = BROKERS.stream().filter(which).toList();
        return now.writes().acknowledged().stream().allMatch(record -> now.holders(record.value()).containsAll(brokers));
    }
}
