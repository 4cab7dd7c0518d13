package brokerfromscratch.playground.groups;

import java.util.Optional;

/**
 * Recognises games that no further move can win, because the reader has used up something that the goal needs. It knows only
 * the certain cases, and these hold only for our broker, with the challenge's own settings.
 */
record DeadEnds(GroupScene scene) {
    /** Returns the reason if a game of this challenge, which has come to rest, is at a dead end. */
    Optional<String> find(String challenge) {
        if (!scene.records().stream().allMatch(scene::isCommitted)) {
            return Optional.empty();
        }
        return switch (challenge) {
            case "skipped" -> allPartitionsHaveOffsets().or(this::recordsAreSpent);
            case "wrong-order" -> keysCannotMove().or(this::recordsAreSpent);
            case "processed-twice", "never-processed", "keep-reading", "endless-rebalance" -> recordsAreSpent();
            default -> Optional.empty();
        };
    }

    private Optional<String> allPartitionsHaveOffsets() {
        if (mayAddPartition() || !scene.committed().keySet().containsAll(scene.routes())) {
            return Optional.empty();
        }
        return Optional.of("The partition of each key has a committed offset now, and the board has no room for another.");
    }

    private Optional<String> keysCannotMove() {
        if (mayAddPartition()) {
            return Optional.empty();
        }
        return Optional.of("No record is left waiting in an old partition, and the board has no room for another.");
    }

    private Optional<String> recordsAreSpent() {
        var areSpent = scene.records().size() == Reading.KEYS.size() * GroupSetup.MOST_PER_KEY;
        return areSpent ? Optional.of("You need another record, but no key has room for one.") : Optional.empty();
    }

    private boolean mayAddPartition() {
        return scene.rules().allow(Move.ADD_PARTITION, scene);
    }
}
