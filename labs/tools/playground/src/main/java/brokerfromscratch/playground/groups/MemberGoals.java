package brokerfromscratch.playground.groups;

import static brokerfromscratch.playground.groups.Event.Kind.COMMITTED;
import static brokerfromscratch.playground.groups.Event.Kind.CRASHED;
import static brokerfromscratch.playground.groups.Event.Kind.GAVE_UP;
import static brokerfromscratch.playground.groups.Event.Kind.GOT;
import static brokerfromscratch.playground.groups.Event.Kind.LOST;
import static brokerfromscratch.playground.groups.Event.Kind.REBALANCE_BEGAN;
import static brokerfromscratch.playground.groups.Event.Kind.REMOVED;
import static brokerfromscratch.playground.groups.Event.Kind.STARTED;
import static brokerfromscratch.playground.groups.Event.Kind.STOPPED;
import static brokerfromscratch.playground.groups.Event.Kind.TIMED_OUT;
import static brokerfromscratch.playground.groups.Event.Kind.TOOK;
import static brokerfromscratch.playground.groups.Finding.missed;
import static brokerfromscratch.playground.groups.Finding.reached;

import brokerfromscratch.playground.game.Words;
import brokerfromscratch.playground.groups.ConsumerState.Life;
import brokerfromscratch.playground.groups.ConsumerState.Standing;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.IntStream;

/** The goals that are about members and rebalances. */
final class MemberGoals {
    private MemberGoals() {}

    static Finding idle(GroupScene scene) {
        var running = scene.running();
        var idle = running.stream().filter(each -> each.positions().isEmpty()).findFirst();
        var isSettled = !scene.isRebalancing() && scene.silent().isEmpty()
            && running.stream().allMatch(each -> each.standing() == Standing.MEMBER)
            && IntStream.range(0, scene.partitions()).allMatch(partition -> scene.owner(partition).isPresent());
        var counts = Words.counted(running.size(), "consumer") + " for " + Words.counted(scene.partitions(), "partition");
        if (!isSettled || scene.events().of(STARTED).size() == scene.rules().running()) {
            return Finding.NOTHING;
        } else if (idle.isEmpty()) {
            return missed("The group has " + counts
                + ". Each consumer owns at least one, and helps as soon as a record arrives there.");
        }
        return running.size() <= scene.partitions() ? Finding.NOTHING
            : reached("The group has " + counts + ", and a partition has only one owner. So consumer " + idle.get().id()
                + " gets nothing, however many records wait. It is only a spare.");
    }

    // ---- for ever ----

    /** The group is in a circle if, with no move or commit in between, a consumer runs out of time twice on the same batch. */
    static Finding endless(GroupScene scene) {
        var events = scene.events();
        var timeouts = events.after(events.where(each -> each.isMove() || each.is(COMMITTED, STOPPED)).last().orElseThrow())
            .of(TIMED_OUT);
        var last = timeouts.last().orElse(null);
        if (last == null || !isCircle(scene, timeouts.by(last.consumer()).where(each -> each.records().equals(last.records())))) {
            return whyNotEndless(scene);
        }
        return reached("Consumer " + last.consumer() + " needs " + last.records().size() * secondsPerRecord(scene, last)
            + " seconds for " + Reading.inWords(last.records()) + ", but must poll within " + scene.setup().pollIntervalSeconds()
            + ". So it drops out of the group before anything is committed, joins again, and gets the same batch."
            + " That has happened before, and it will go on.");
    }

    /**
     * A consumer that is about to stop may still break the circle. So may the protocols in which an assignment depends on the
     * one before; there, two complete rounds must be equal.
     */
    private static boolean isCircle(GroupScene scene, Events sameBatch) {
        var end = sameBatch.last().orElseThrow().second();
        return scene.running().stream().allMatch(each -> each.life() == Life.RUNNING)
            && sameBatch.list().stream().map(Event::second).anyMatch(start -> start < end
                && (scene.setup().isEager() || round(scene, start, end).equals(round(scene, 2 * start - end, start))));
    }

    private static List<String> round(GroupScene scene, int start, int end) {
        return scene.events().where(each -> each.second() > start && each.second() <= end).list().stream()
            .map(each -> (end - each.second()) + " " + each.kind() + each.consumer() + each.records()).toList();
    }

    private static int secondsPerRecord(GroupScene scene, Event event) {
        return scene.consumer(event.consumer()).isSlow() ? GroupSetup.SLOW_SECONDS : 1;
    }

    private static Finding whyNotEndless(GroupScene scene) {
        var events = scene.events();
        var timeout = events.of(TIMED_OUT).last();
        if (scene.running().isEmpty()) {
            return missed("No consumer is running, and an empty group does not rebalance.");
        } else if (timeout.isPresent()) {
            var record = timeout.get().record();
            var since = events.after(timeout.get());
            var start = "Close: consumer " + timeout.get().consumer() + " ran out of time. But ";
            return missed(start + since.of(TOOK).with(record).last()
                .map(took -> "then consumer " + took.consumer() + " took " + record + ", and kept to the limit.")
                .orElse(scene.committed().getOrDefault(record.partition(), 0) > record.offset()
                    ? record + " was committed anyway, so nobody took it again." : "nobody took " + record + " again."));
        }
        var largest = events.of(TOOK).list().stream().mapToInt(took -> took.records().size()).max().orElse(0);
        if (largest == 0) {
            return events.of(STARTED).size() == scene.rules().running() ? Finding.NOTHING
                : missed("The group is stable again. Find something that makes a member leave by itself, each time.");
        }
        return missed("Nobody was too slow for the limit of " + scene.setup().pollIntervalSeconds()
            + " seconds. The largest batch had " + Words.counted(largest, "record") + ", and a slow consumer needs "
            + GroupSetup.SLOW_SECONDS + " seconds for each.");
    }

    // ---- a restart ----

    static Finding quietRestart(GroupScene scene) {
        var findings = scene.events().of(STOPPED, CRASHED).list().stream().map(end -> restart(scene, end)).toList();
        return findings.stream().filter(Finding::isReached).findFirst()
            .orElse(findings.isEmpty() ? Finding.NOTHING : findings.get(findings.size() - 1));
    }

    private static Finding restart(GroupScene scene, Event end) {
        var id = end.consumer();
        var since = scene.events().after(end);
        var back = since.of(GOT).by(id).first();
        var away = back.map(since::before).orElse(since);
        var theirs = owners(scene.events().before(end));
        theirs.values().removeIf(owner -> owner == id);
        var pause = away.where(each -> theirs.containsValue(each.consumer()) && each.is(STOPPED, CRASHED, TIMED_OUT)
            || each.is(GAVE_UP, LOST) && each.partitions().stream()
                .anyMatch(partition -> theirs.getOrDefault(partition, 0) == each.consumer())).first();
        if (theirs.isEmpty()) {
            return missed("No other consumer was reading when consumer " + id + " went down.");
        } else if (pause.isPresent()) {
            var removal = away.before(pause.get()).of(REMOVED).by(id).where(each -> each.number() > 0).first();
            return missed(removal.map(each -> "Consumer " + id + " was silent for " + Words.counted(each.number(), "second")
                    + ", and the coordinator removed it. ")
                .orElse(scene.setup().isStatic() ? "" : "Without an instance id, a restarted consumer is a new member. ")
                + "Consumer " + pause.get().consumer() + (pause.get().is(GAVE_UP)
                    ? " had to give up " + Words.partitions(pause.get().partitions()) + " for a rebalance."
                    : " stopped reading, too."));
        } else if (back.isEmpty()) {
            return missed("Consumer " + id
                + (scene.consumer(id).life().isUp() ? " has no partition." : " is still down. Start it."));
        }
        var others = Words.capital(Words.consumers(new TreeSet<>(theirs.values()))) + " kept " + Words.partitions(theirs.keySet())
            + " all the time.";
        return reached(scene.setup().isStatic() && away.of(REMOVED, REBALANCE_BEGAN).isEmpty()
            ? "Consumer " + id + " came back with the same instance id before its session had ended, and got "
                + Words.partitions(back.get().partitions()) + ". " + others + " The price: nobody took over while it was away."
            : others + " In this rebalance, a member did not have to give up what it would keep.");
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

    // ---- reading during a rebalance ----

    static Finding keepsReading(GroupScene scene) {
        var events = scene.events();
        var began = events.of(REBALANCE_BEGAN).last().orElse(null);
        if (began == null || events.before(began).where(Event::isMove).size() <= scene.rules().running()) {
            return Finding.NOTHING;
        }
        var since = events.after(began);
        var took = since.of(TOOK).first();
        if (took.isPresent() && scene.isRebalancing()) {
            var isHeldUp = scene.awaited().stream().anyMatch(id -> id != took.get().consumer());
            return reached("Consumer " + took.get().consumer() + " took " + Reading.inWords(took.get().records())
                + " while the group was " + (isHeldUp ? "waiting for another member" : "rebalancing")
                + ". It had kept partition " + took.get().record().partition() + ": only a partition that moves has to pause.");
        } else if (scene.setup().isEager()) {
            return missed("An eager consumer gives up all its partitions before it joins again, so it can take nothing during a"
                + " rebalance." + took.map(each -> " " + each.record() + " was taken only after it.").orElse(""));
        }
        return missed("Nobody took a record during the last rebalance. Keep one open for longer, and meanwhile send a record"
            + " to a consumer that is running, and not busy.");
    }
}
