package brokerfromscratch.playground.groups;

import static brokerfromscratch.playground.game.Finding.missed;
import static brokerfromscratch.playground.game.Finding.reached;
import static brokerfromscratch.playground.groups.Event.Kind.COMMITTED;
import static brokerfromscratch.playground.groups.Event.Kind.STOPPED;
import static brokerfromscratch.playground.groups.Event.Kind.TIMED_OUT;
import static brokerfromscratch.playground.groups.Event.Kind.TOOK;

import brokerfromscratch.playground.game.Finding;
import brokerfromscratch.playground.game.Goal;
import brokerfromscratch.playground.game.Words;
import brokerfromscratch.playground.groups.ConsumerState.Life;
import java.util.List;

/** The goal that the group is in a circle: with no move or commit in between, a consumer runs out of time twice on one batch. */
final class EndlessRebalanceGoal implements Goal<GroupScene> {
    @Override
    public Finding check(GroupScene scene) {
        var lastChange = scene.events().where(each -> each.isMove() || each.is(COMMITTED, STOPPED)).last().orElseThrow();
        var timeouts = scene.events().after(lastChange).of(TIMED_OUT);
        return timeouts.last().filter(last -> closesCircle(last, timeouts.before(last), scene))
            .map(last -> whyEndless(last, scene)).orElseGet(() -> whyNotEndless(scene));
    }

    /**
     * Returns true if a timeout repeats an earlier one, and nothing can break the circle. A consumer that is about to stop could.
     * So could a protocol in which an assignment depends on the one before; there, two complete rounds must be equal.
     */
    private static boolean closesCircle(Event timeout, Events earlier, GroupScene scene) {
        if (scene.running().stream().anyMatch(each -> each.life() == Life.STOPPING)) {
            return false;
        }
        return earlier.by(timeout.consumer()).list().stream().filter(each -> each.records().equals(timeout.records()))
            .anyMatch(same -> scene.setup().isEager() || repeatsRoundBefore(same.second(), timeout.second(), scene));
    }

    private static boolean repeatsRoundBefore(int start, int end, GroupScene scene) {
        var length = end - start;
        return round(start, end, scene).equals(round(start - length, start, scene));
    }

    /** Returns the events between two seconds, in a form that is equal for equal rounds. */
    private static List<String> round(int start, int end, GroupScene scene) {
        return scene.events().where(each -> each.second() > start && each.second() <= end).list().stream()
            .map(each -> (end - each.second()) + " " + each.kind() + each.consumer() + each.records()).toList();
    }

    private static Finding whyEndless(Event timeout, GroupScene scene) {
        var secondsPerRecord = scene.consumer(timeout.consumer()).isSlow() ? GroupSetup.SLOW_SECONDS : 1;
        var work = timeout.records().size() * secondsPerRecord + " seconds for " + Reading.inWords(timeout.records());
        var limit = "`max.poll.interval.ms` allows " + scene.setup().pollIntervalSeconds();
        return reached("Consumer " + timeout.consumer() + " needs " + work + ", but " + limit + ".",
            "So it drops out of the group before anything is committed, joins again, and gets the same batch, for ever.",
            scene.remarkOnReset(timeout, timeout.record()));
    }

    private static Finding whyNotEndless(GroupScene scene) {
        if (scene.running().isEmpty()) {
            return missed("No consumer is running, and an empty group does not rebalance.");
        }
        var timeout = scene.events().of(TIMED_OUT).last();
        if (timeout.isPresent()) {
            return missed("Close: consumer " + timeout.get().consumer() + " ran out of time.", wayOut(timeout.get(), scene));
        }
        var largestBatch = scene.events().of(TOOK).list().stream().mapToInt(took -> took.records().size()).max().orElse(0);
        if (largestBatch > 0) {
            var limit = scene.setup().pollIntervalSeconds();
            return missed("Nobody was too slow for the " + limit + " seconds of `max.poll.interval.ms`.",
                "The largest batch had " + Words.counted(largestBatch, "record") + ", and a slow consumer needs "
                    + GroupSetup.SLOW_SECONDS + " seconds for each.");
        }
        if (scene.hasStartedAny()) {
            return missed("The group is stable again. Find something that makes a member leave by itself, each time.");
        }
        return Finding.NOTHING;
    }

    /** Returns why this timeout was not repeated. */
    private static String wayOut(Event timeout, GroupScene scene) {
        var record = timeout.record();
        var retry = scene.events().after(timeout).of(TOOK).with(record).last();
        if (retry.isPresent()) {
            return "But then consumer " + retry.get().consumer() + " took " + record + ", and kept to the limit.";
        }
        if (scene.isCommitted(record)) {
            return "But " + record + " was committed anyway, so nobody took it again.";
        }
        return "But nobody took " + record + " again.";
    }
}
