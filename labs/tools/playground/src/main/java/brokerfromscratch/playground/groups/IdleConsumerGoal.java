package brokerfromscratch.playground.groups;

import static brokerfromscratch.playground.game.Finding.missed;
import static brokerfromscratch.playground.game.Finding.reached;

import brokerfromscratch.playground.game.Finding;
import brokerfromscratch.playground.game.Goal;
import brokerfromscratch.playground.game.Words;
import brokerfromscratch.playground.groups.ConsumerState.Standing;
import java.util.stream.IntStream;

/** The goal that a member of a stable group has no partition. */
final class IdleConsumerGoal implements Goal<GroupScene> {
    @Override
    public Finding check(GroupScene scene) {
        if (!isSettled(scene) || !scene.hasStartedAny()) {
            return Finding.NOTHING;
        }
        var running = scene.running();
        var idle = running.stream().filter(each -> each.positions().isEmpty()).findFirst();
        var counts = Words.counted(running.size(), "consumer") + " for " + Words.counted(scene.partitions(), "partition");
        if (idle.isEmpty()) {
            return missed("The group has " + counts + ".",
                "Each consumer owns at least one, and helps as soon as a record arrives there.");
        }
        if (running.size() <= scene.partitions()) {        // a partition has yet to be handed over
            return Finding.NOTHING;
        }
        return reached("The group has " + counts + ", and a partition has only one owner.",
            "So consumer " + idle.get().id() + " gets nothing, however many records wait. It is only a spare.");
    }

    private static boolean isSettled(GroupScene scene) {
        return !scene.isRebalancing() && scene.silent().isEmpty()
            && scene.running().stream().allMatch(each -> each.standing() == Standing.MEMBER)
            && IntStream.range(0, scene.partitions()).allMatch(partition -> scene.owner(partition).isPresent());
    }
}
