package brokerfromscratch.playground.groups;

import static brokerfromscratch.playground.game.Finding.missed;
import static brokerfromscratch.playground.game.Finding.reached;
import static brokerfromscratch.playground.groups.Event.Kind.REBALANCE_BEGAN;
import static brokerfromscratch.playground.groups.Event.Kind.TOOK;

import brokerfromscratch.playground.game.Finding;
import brokerfromscratch.playground.game.Goal;

/** The goal that a consumer takes a record in the middle of a rebalance. */
final class KeepReadingGoal implements Goal<GroupScene> {
    @Override
    public Finding check(GroupScene scene) {
        var began = scene.events().of(REBALANCE_BEGAN).last().filter(each -> isCausedByReader(each, scene));
        if (began.isEmpty()) {
            return Finding.NOTHING;
        }
        var took = scene.events().after(began.get()).of(TOOK).first();
        if (took.isPresent() && scene.isRebalancing()) {
            return whyPossible(took.get(), scene);
        }
        if (scene.setup().isEager()) {
            return missed("An eager consumer gives up all its partitions before it joins again, so it can take nothing during a"
                + " rebalance.", took.map(each -> each.record() + " was taken only after it.").orElse(""));
        }
        return missed("Nobody took a record during the last rebalance.",
            "Keep one open for longer, and meanwhile send a record to a consumer that is running, and not busy.");
    }

    /** Returns false for the rebalances before the game, in which its first consumers were started. */
    private static boolean isCausedByReader(Event rebalance, GroupScene scene) {
        return scene.events().before(rebalance).where(Event::isMove).size() > scene.rules().running();
    }

    private static Finding whyPossible(Event took, GroupScene scene) {
        var isHeldUp = scene.awaited().stream().anyMatch(id -> id != took.consumer());
        var state = isHeldUp ? "waiting for another member" : "rebalancing";
        return reached(
            "Consumer " + took.consumer() + " took " + Reading.inWords(took.records()) + " while the group was " + state + ".",
            "It had kept partition " + took.record().partition() + ": only a partition that moves has to pause.");
    }
}
