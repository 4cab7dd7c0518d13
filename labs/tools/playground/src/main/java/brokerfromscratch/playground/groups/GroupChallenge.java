package brokerfromscratch.playground.groups;

import brokerfromscratch.playground.game.Board;
import brokerfromscratch.playground.game.Challenge;
import brokerfromscratch.playground.game.Challenge.Change;
import brokerfromscratch.playground.game.Goal;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** A challenge for the consumer group: {@code condition} checks its goal, and {@code rules} limit the moves. */
record GroupChallenge(String name, String title, String goal, String opening, String chapter, GroupSetup setup,
        GroupRules rules, Goal<GroupScene> condition, List<String> hints, String solution, Optional<Change> change)
        implements Challenge {
    @Override
    public List<Setting> settings() {
        return setup.settings();
    }

    @Override
    public Optional<String> inWords(String move) {
        return Move.named(move).map(Move::inWords);
    }

    /** Its sentences give only what the consumers did as a reason, so they also hold with the reader's classes. */
    @Override
    public Board open(long seed, Map<String, String> settings, boolean isMine) {
        return new GroupBoard(this, seed, new GroupSetup(settings), isMine);
    }
}
