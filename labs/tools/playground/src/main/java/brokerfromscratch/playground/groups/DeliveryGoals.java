package brokerfromscratch.playground.groups;

import static brokerfromscratch.playground.game.Finding.missed;
import static brokerfromscratch.playground.game.Finding.reached;
import static brokerfromscratch.playground.groups.Event.Kind.COMMITTED;
import static brokerfromscratch.playground.groups.Event.Kind.CRASHED;
import static brokerfromscratch.playground.groups.Event.Kind.GAVE_UP;
import static brokerfromscratch.playground.groups.Event.Kind.LOST;
import static brokerfromscratch.playground.groups.Event.Kind.PROCESSED;
import static brokerfromscratch.playground.groups.Event.Kind.RESET;
import static brokerfromscratch.playground.groups.Event.Kind.RESUMED;
import static brokerfromscratch.playground.groups.Event.Kind.STOPPED;
import static brokerfromscratch.playground.groups.Event.Kind.TIMED_OUT;
import static brokerfromscratch.playground.groups.Event.Kind.TOOK;

import brokerfromscratch.playground.game.Finding;
import brokerfromscratch.playground.game.Words;
import brokerfromscratch.playground.groups.GroupSetup.Commit;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/** The goals that are about how often a record is processed: once, twice or never. */
final class DeliveryGoals {
    private DeliveryGoals() {}

    /** Checks that a consumer has gone on from a committed offset, and has neither repeated nor skipped a record. */
    static Finding resumed(GroupScene scene) {
        var damage = repetition(scene).or(() -> omission(scene));
        if (damage.isPresent()) {
            return missed(damage.get());
        }
        var last = scene.events().of(PROCESSED).last();
        var start = last.flatMap(done -> scene.events().before(done).of(RESUMED).in(done.record().partition()).last());
        if (start.isEmpty()) {
            return Finding.NOTHING;
        }
        var record = last.get().record();
        var offset = start.get().offsets().get(record.partition());
        return reached("The new process remembered nothing, but the broker had kept the group's committed offset, " + offset
            + ". So it went on with " + record + ". The older records are still there: reading deletes nothing.");
    }

    static Finding twice(GroupScene scene) {
        return repetition(scene).map(Finding::reached)
            .or(() -> omission(scene).map(why -> missed("Nothing was processed twice.", why)))
            .orElseGet(() -> NearMisses.ofLastEnd(scene));
    }

    static Finding never(GroupScene scene) {
        return omission(scene).map(Finding::reached).orElseGet(() -> NearMisses.ofLastEnd(scene));
    }

    /** The same goal as {@link #never}, with near misses that are about where a consumer starts. */
    static Finding skipped(GroupScene scene) {
        return omission(scene).map(Finding::reached).orElseGet(() -> NearMisses.ofLastRecord(scene));
    }

    // ---- twice ----

    /** Explains the first record that was processed twice. */
    private static Optional<String> repetition(GroupScene scene) {
        var seen = new ArrayList<Reading>();
        for (var record : scene.processed()) {
            if (seen.contains(record)) {
                return Optional.of(whyTwice(record, scene));
            }
            seen.add(record);
        }
        return Optional.empty();
    }

    private static String whyTwice(Reading record, GroupScene scene) {
        var polls = firstTwoPolls(record, scene.events());
        var first = polls.get(0);
        var second = polls.get(1);
        var meanwhile = scene.events().before(second).after(first).by(first.consumer());
        var end = meanwhile.where(each -> endsOwnership(each, record.partition())).first();
        var start = scene.events().before(second).of(RESUMED, RESET).by(second.consumer()).in(record.partition()).last()
            .orElseThrow();

        var once = "Consumer " + first.consumer() + " processed " + record;
        var successor = second.consumer() == first.consumer() ? "it later" : "consumer " + second.consumer();
        var again = successor + " read partition " + record.partition() + " from offset "
            + start.offsets().get(record.partition()) + ", and processed " + record + " again.";
        var reset = scene.remarkOnReset(second, record);
        if (end.isEmpty() || !meanwhile.of(COMMITTED).past(record).isEmpty()) {
            return Words.text(once + ".", "Then " + again, reset);
        }
        var lesson = scene.setup().commits(Commit.NEVER) ? ""
            : "Committing after the work means at least once, so make the work safe to repeat.";
        return Words.text(once + ", but " + verbOf(end.get()) + " without a commit for it.", "So " + again, reset, lesson);
    }

    /** Returns the polls that led to the first two times that a record was processed, in their order. */
    private static List<Event> firstTwoPolls(Reading record, Events events) {
        return events.of(PROCESSED).with(record).list().stream().limit(2)
            .map(done -> events.before(done).of(TOOK).by(done.consumer()).last().orElseThrow())
            .sorted(Comparator.comparingInt(events::indexOf)).toList();
    }

    private static boolean endsOwnership(Event event, int partition) {
        return event.is(CRASHED, STOPPED, TIMED_OUT) || event.is(GAVE_UP, LOST) && event.partitions().contains(partition);
    }

    private static String verbOf(Event end) {
        return switch (end.kind()) {
            case CRASHED -> "crashed";
            case STOPPED -> "stopped";
            case TIMED_OUT -> "ran out of time";
            default -> "lost the partition";
        };
    }

    // ---- never ----

    /** Explains the first record that nobody will process. */
    private static Optional<String> omission(GroupScene scene) {
        return scene.skipped().stream().findFirst().map(record -> whyNever(record, scene));
    }

    private static String whyNever(Reading record, GroupScene scene) {
        var partition = record.partition();
        var earlyCommit = scene.events().of(CRASHED).with(record).last()
            .flatMap(crash -> scene.events().before(crash).by(crash.consumer()).of(COMMITTED).past(record).last());
        if (earlyCommit.isPresent()) {
            return "Consumer " + earlyCommit.get().consumer() + " committed offset " + earlyCommit.get().offsets().get(partition)
                + ", and crashed before it had processed " + record + ". The record is still in partition " + partition
                + ", but the group has moved past it. Committing before the work means at most once.";
        }
        var reset = scene.resetPast(record);
        if (reset.isPresent()) {
            return "Partition " + partition + " had no committed offset when consumer " + reset.get().consumer() + " got it."
                + " So `auto.offset.reset=latest` made it start at the end, after " + record + ". No error tells you that.";
        }
        return "The committed offset has moved past " + record + ".";
    }
}
