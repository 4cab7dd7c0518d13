package brokerfromscratch.playground.groups;

import static brokerfromscratch.playground.game.Finding.missed;
import static brokerfromscratch.playground.groups.Event.Kind.COMMITTED;
import static brokerfromscratch.playground.groups.Event.Kind.CRASHED;
import static brokerfromscratch.playground.groups.Event.Kind.PROCESSED;
import static brokerfromscratch.playground.groups.Event.Kind.RESET;
import static brokerfromscratch.playground.groups.Event.Kind.RESUMED;
import static brokerfromscratch.playground.groups.Event.Kind.SENT;
import static brokerfromscratch.playground.groups.Event.Kind.SLOWED;
import static brokerfromscratch.playground.groups.Event.Kind.STARTED;
import static brokerfromscratch.playground.groups.Event.Kind.STOPPED;
import static brokerfromscratch.playground.groups.Event.Kind.TOOK;

import brokerfromscratch.playground.game.Finding;
import brokerfromscratch.playground.groups.GroupSetup.Commit;

/** Explains why the reader's last attempt has missed one of the {@link DeliveryGoals}. */
final class NearMisses {
    static final Finding NOBODY_RUNS =
        missed("No consumer is running.").withRule("Start one, and see where it begins to read.");

    private NearMisses() {}

    /** Explains what the last crash or stop of a consumer has done to its records. */
    static Finding ofLastEnd(GroupScene scene) {
        if (scene.running().isEmpty()) {
            return NOBODY_RUNS;
        }
        var end = scene.events().of(CRASHED, STOPPED).last();
        if (end.isEmpty()) {
            return undisturbed(scene);
        }
        var hadUnfinishedRecords = !end.get().records().isEmpty();
        return hadUnfinishedRecords ? crashBeforeWork(end.get(), scene) : endAfterWork(end.get(), scene);
    }

    private static Finding undisturbed(GroupScene scene) {
        var hasTried = scene.hasStartedAny() || !scene.events().of(SLOWED).isEmpty();
        if (hasTried && !scene.records().isEmpty() && scene.processed().size() == scene.records().size()) {
            return missed("Each record was processed once. A consumer finishes its batch even if it is slow, or in a rebalance.");
        }
        return Finding.NOTHING;
    }

    private static Finding crashBeforeWork(Event crash, GroupScene scene) {
        var who = "Consumer " + crash.consumer();
        var retry = scene.events().after(crash).of(PROCESSED).with(crash.record()).first();
        return missed(who + " crashed before it had processed " + crash.record() + ", and had not committed it either.",
            retry.map(each -> "So consumer " + each.consumer() + " took it again, and processed it.").orElse(""),
            retry.map(each -> scene.remarkOnReset(each, crash.record())).orElse(""));
    }

    private static Finding endAfterWork(Event end, GroupScene scene) {
        var who = "Consumer " + end.consumer();
        var earlier = scene.events().before(end).by(end.consumer());
        var sinceStart = earlier.after(earlier.of(STARTED).last().orElseThrow());
        var done = sinceStart.of(PROCESSED).last().map(Event::record);
        if (done.isEmpty()) {
            return missed(who + " had not taken any record when it " + (end.is(CRASHED) ? "crashed." : "stopped."));
        }
        if (sinceStart.of(COMMITTED).past(done.get()).isEmpty()) {
            return missed(who + " had processed " + done.get() + " without a commit for it.");
        }
        if (end.is(STOPPED)) {
            return missed(who + " stopped cleanly: it finished its batch, and that was committed. A crash does not wait.");
        }
        return missed(
            who + " had both processed and committed " + done.get() + " when it crashed, so the next owner starts after it.",
            crashInBetween(scene.setup()));
    }

    /** Returns no sentence for {@code auto.offset.reset=latest}, with which a repetition needs an earlier commit. */
    private static String crashInBetween(GroupSetup setup) {
        if (setup.commits(Commit.BEFORE)) {
            return "A crash between the two would skip it.";
        }
        return setup.resetsToLatest() ? "" : "A crash between the two would repeat it.";
    }

    /** Explains why {@code auto.offset.reset} has not skipped the record that was sent last. */
    static Finding ofLastRecord(GroupScene scene) {
        if (scene.running().isEmpty()) {
            return NOBODY_RUNS;
        }
        return scene.events().of(SENT).last().map(sent -> whyFound(sent, scene.events())).orElse(Finding.NOTHING);
    }

    private static Finding whyFound(Event sent, Events events) {
        var record = sent.record();
        var partition = "partition " + record.partition();
        var untilTaken = events.of(TOOK).with(record).first().map(events::before).orElse(events);
        var start = untilTaken.of(RESUMED, RESET).in(record.partition()).last();
        if (start.isEmpty()) {
            return missed("Nobody has got " + partition + " yet.");
        }
        var owner = "consumer " + start.get().consumer();
        if (events.indexOf(start.get()) < events.indexOf(sent)) {
            return missed(owner + " already had a position in " + partition + " when " + record + " arrived.",
                "`auto.offset.reset` matters only when a consumer gets a partition.");
        }
        if (start.get().is(RESUMED)) {
            return missed(partition + " had a committed offset, so `auto.offset.reset` did not apply.")
                .withRule("Each commit covers all of a consumer's partitions, so you need a new partition or a new game.");
        }
        return missed(partition + " had no committed offset, so `auto.offset.reset=earliest` made " + owner
            + " start at its beginning, where it found " + record + ".");
    }
}
