package brokerfromscratch.playground.groups;

import static brokerfromscratch.playground.game.Finding.missed;
import static brokerfromscratch.playground.game.Finding.reached;
import static brokerfromscratch.playground.groups.Event.Kind.CRASHED;
import static brokerfromscratch.playground.groups.Event.Kind.GAVE_UP;
import static brokerfromscratch.playground.groups.Event.Kind.GOT;
import static brokerfromscratch.playground.groups.Event.Kind.LOST;
import static brokerfromscratch.playground.groups.Event.Kind.NEXT_ROUND;
import static brokerfromscratch.playground.groups.Event.Kind.REBALANCE_BEGAN;
import static brokerfromscratch.playground.groups.Event.Kind.REMOVED;
import static brokerfromscratch.playground.groups.Event.Kind.STOPPED;
import static brokerfromscratch.playground.groups.Event.Kind.TIMED_OUT;

import brokerfromscratch.playground.game.Finding;
import brokerfromscratch.playground.game.Goal;
import brokerfromscratch.playground.game.Words;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;

/** The goal that a consumer goes down and gets partitions again, while all others keep theirs. */
final class QuietRestartGoal implements Goal<GroupScene> {
    /** Returns the first restart that was quiet, or else why the last one was not. */
    @Override
    public Finding check(GroupScene scene) {
        var finding = Finding.NOTHING;
        for (var end : scene.events().of(STOPPED, CRASHED).list()) {
            finding = restartAfter(end, scene);
            if (finding.isReached()) {
                break;
            }
        }
        return finding;
    }

    private static Finding restartAfter(Event end, GroupScene scene) {
        var id = end.consumer();
        var others = owners(scene.events().before(end));
        others.values().removeIf(owner -> owner == id);
        if (others.isEmpty()) {
            return missed("No other consumer was reading when consumer " + id + " went down.");
        }
        var since = scene.events().after(end);
        var back = since.of(GOT).by(id).first();
        var whileAway = back.map(since::before).orElse(since);
        var pause = whileAway.where(each -> interrupts(each, others)).first();
        if (pause.isPresent()) {
            return missed(causeOfPause(id, whileAway.before(pause.get()), scene), describe(pause.get()));
        }
        if (back.isEmpty()) {
            var state = scene.consumer(id).life().isUp() ? "has no partition." : "is still down. Start it.";
            return missed("Consumer " + id + " " + state);
        }
        var hasKeptItsPlace = scene.setup().isStatic() && whileAway.of(REMOVED, REBALANCE_BEGAN, NEXT_ROUND).isEmpty();
        return whyQuiet(back.get(), others, hasKeptItsPlace);
    }

    /** Returns true if one of these owners stops reading one of these partitions. */
    private static boolean interrupts(Event event, Map<Integer, Integer> owners) {
        if (event.is(GAVE_UP, LOST)) {
            return event.partitions().stream().anyMatch(partition -> owners.getOrDefault(partition, 0) == event.consumer());
        }
        return event.is(STOPPED, CRASHED, TIMED_OUT) && owners.containsValue(event.consumer());
    }

    private static String causeOfPause(int id, Events beforePause, GroupScene scene) {
        var removal = beforePause.of(REMOVED).by(id).where(each -> each.silentSeconds() > 0).first();
        if (removal.isPresent()) {
            return "Consumer " + id + " was silent for " + Words.counted(removal.get().silentSeconds(), "second")
                + ", and the coordinator removed it.";
        }
        return scene.setup().isStatic() ? "" : "Without a `group.instance.id`, a restarted consumer is a new member.";
    }

    private static String describe(Event pause) {
        var who = "Consumer " + pause.consumer();
        if (pause.is(GAVE_UP)) {
            return who + " had to give up " + Words.partitions(pause.partitions()) + " for a rebalance.";
        }
        return who + " stopped reading, too.";
    }

    private static Finding whyQuiet(Event back, Map<Integer, Integer> others, boolean hasKeptItsPlace) {
        var undisturbed = Words.consumers(new TreeSet<>(others.values())) + " kept " + Words.partitions(others.keySet())
            + " all the time.";
        if (!hasKeptItsPlace) {
            return reached(undisturbed, "In this rebalance, a member did not have to give up what it would keep.");
        }
        var restart = "Consumer " + back.consumer() + " came back with the same `group.instance.id` before its session had"
            + " ended, and got " + Words.partitions(back.partitions()) + ".";
        return reached(restart, undisturbed, "The price: nobody took over while it was away.");
    }

    /** Returns the owner of each partition after these events. */
    private static SortedMap<Integer, Integer> owners(Events events) {
        var owners = new TreeMap<Integer, Integer>();
        for (var event : events.list()) {
            if (event.is(GOT)) {
                event.partitions().forEach(partition -> owners.put(partition, event.consumer()));
            } else if (event.is(GAVE_UP)) {
                event.partitions().forEach(owners::remove);
            } else if (event.is(STOPPED, CRASHED, TIMED_OUT, LOST)) {
                owners.values().removeIf(owner -> owner == event.consumer());
            }
        }
        return owners;
    }
}
