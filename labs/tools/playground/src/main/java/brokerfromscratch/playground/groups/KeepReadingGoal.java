package brokerfromscratch.playground.groups;

import static brokerfromscratch.playground.game.Finding.missed;
import static brokerfromscratch.playground.game.Finding.reached;
import static brokerfromscratch.playground.groups.Event.Kind.GOT;
import static brokerfromscratch.playground.groups.Event.Kind.REBALANCE_BEGAN;
import static brokerfromscratch.playground.groups.Event.Kind.TOOK;

import brokerfromscratch.playground.game.Finding;
import brokerfromscratch.playground.game.Goal;

/** The goal that a consumer takes a record in the middle of a rebalance, which lasts until the end of its last round. */
final class KeepReadingGoal implements Goal<GroupScene> {
    @Override
    public Finding check(GroupScene scene) {
        var began = scene.events().of(REBALANCE_BEGAN).last().filter(each -> isCausedByReader(each, scene));
        if (began.isEmpty()) {
            return Finding.NOTHING;
        }
        var since = scene.events().after(began.get());
        var polls = since.of(TOOK).where(took -> scene.events().before(took).endInRebalance());
        for (var took : polls.list()) {
            var isNewOwner = !since.before(took).of(GOT).by(took.consumer()).in(took.record().partition()).isEmpty();
            if (!isNewOwner || scene.events().endInRebalance()) {      // otherwise, this partition's arrival ended the rebalance
                return whyPossible(took, scene);
            }
        }
        return missed(whenTaken(began.get(), scene.events())).withRule(advice(scene.setup()));
    }

    /** Returns false for the rebalances before the game, in which its first consumers were started. */
    private static boolean isCausedByReader(Event rebalance, GroupScene scene) {
        return scene.events().before(rebalance).where(Event::isMove).size() > scene.rules().running();
    }

    private static Finding whyPossible(Event took, GroupScene scene) {
        var isHeldUp = scene.awaited().stream().anyMatch(id -> id != took.consumer());
        var moment = isHeldUp ? "while the group was waiting for another member" : "before the rebalance was over";
        var protocol = scene.setup().isClassic() ? "a cooperative assignor" : "`group.protocol=consumer`";
        return reached("Consumer " + took.consumer() + " took " + Reading.inWords(took.records()) + " " + moment + ".")
            .withRule("With " + protocol + ", a partition pauses only while it changes its owner.");
    }

    private static String whenTaken(Event began, Events events) {
        var late = events.after(began).of(TOOK).first();
        var early = events.before(began).of(TOOK).last();
        return late.map(took -> took.record() + " was taken only after the last rebalance.")
            .or(() -> early.map(took -> took.record() + " was taken before the last rebalance began."))
            .orElse("No record has been taken.");
    }

    private static String advice(GroupSetup setup) {
        if (setup.isEager()) {
            return "An eager consumer gives up all its partitions before it joins again, so it can take nothing meanwhile.";
        }
        return "Wait until a rebalance begins, and then send a record to a consumer that is running, and not busy.";
    }
}
