package brokerfromscratch.playground.groups;

import brokerfromscratch.playground.game.Guide;
import brokerfromscratch.playground.game.Guide.Prompt;
import brokerfromscratch.playground.groups.ConsumerState.Life;
import java.util.List;

/**
 * How a challenge begins, and what the reader may do.
 *
 * @param running how many consumers run at the start
 */
record GroupRules(int running, int mostConsumers, boolean mayCrash, boolean mayAddPartition, Guide guide) {
    static GroupRules consumers(int running, int most) {
        return new GroupRules(running, most, true, false, Guide.NONE);
    }

    GroupRules withoutCrashes() {
        return new GroupRules(running, mostConsumers, false, mayAddPartition, guide);
    }

    GroupRules addingPartitions() {
        return new GroupRules(running, mostConsumers, mayCrash, true, guide);
    }

    GroupRules guidedBy(Prompt... prompts) {
        return new GroupRules(running, mostConsumers, mayCrash, mayAddPartition, new Guide(List.of(prompts)));
    }

    /** A consumer can be slowed down while it is stopped, so that it is slow from its first record on. */
    boolean allow(Move move, GroupScene scene) {
        var consumer = scene.consumers().stream().filter(each -> each.id() == move.target()).findFirst();
        return switch (move.action()) {
            case SEND, BURST -> scene.records().stream().filter(each -> each.key() == move.target()).count() + move.records()
                <= GroupSetup.MOST_PER_KEY;
            case ADD_PARTITION -> mayAddPartition && scene.partitions() < GroupSetup.MOST_PARTITIONS;
            case START -> consumer.map(each -> !each.life().isUp())
                .orElse(move.target() == scene.consumers().size() + 1 && move.target() <= mostConsumers);
            case STOP -> consumer.filter(each -> each.life() == Life.RUNNING).isPresent();
            case CRASH -> mayCrash && consumer.filter(each -> each.life().isUp()).isPresent();
            case SLOW -> consumer.filter(each -> !each.isSlow()).isPresent();
            case FAST -> consumer.filter(ConsumerState::isSlow).isPresent();
        };
    }
}
