package brokerfromscratch.playground.groups;

import static brokerfromscratch.playground.groups.News.Weight.CHANGE;
import static brokerfromscratch.playground.groups.News.Weight.DAMAGE;
import static brokerfromscratch.playground.groups.News.Weight.DETAIL;
import static brokerfromscratch.playground.groups.News.Weight.ROUTINE;

import brokerfromscratch.playground.game.Words;
import brokerfromscratch.playground.groups.ConsumerState.Standing;
import brokerfromscratch.playground.groups.Event.Kind;
import brokerfromscratch.playground.groups.GroupSetup.Commit;
import brokerfromscratch.playground.groups.News.Weight;
import java.util.ArrayList;
import java.util.stream.IntStream;

/** Describes the events between two scenes. */
final class GroupNews {
    private static final int MOST_OFFSETS_NAMED = 2;

    private final GroupScene before;
    private final GroupScene now;
    private final Events events;
    private final News news = new News();

    private GroupNews(GroupScene before, GroupScene now) {
        this.before = before;
        this.now = now;
        this.events = now.events().from(before.events().size()).where(each -> !each.is(Kind.REBALANCE_ENDED));
    }

    static News between(GroupScene before, GroupScene now) {
        return new GroupNews(before, now).describeAll();
    }

    private News describeAll() {
        events.list().forEach(this::describe);
        var skipped = new ArrayList<>(now.skipped());
        skipped.removeAll(before.skipped());
        if (!skipped.isEmpty()) {
            news.add(DAMAGE, "Nobody will ever process " + Reading.inWords(skipped) + ".");
        }
        if (isHeldUp(now) && !isHeldUp(before)) {
            var cause = now.hasConsumer(Standing.MEMBER) ? "the batch" : "the old session";
            news.add(DETAIL, "The rebalance waits for " + cause + " of " + Words.consumers(now.awaited()) + ".");
        }
        return news;
    }

    private static boolean isHeldUp(GroupScene scene) {
        return scene.hasConsumer(Standing.WAITING) && !scene.awaited().isEmpty();
    }

    private void describe(Event event) {
        var who = "consumer " + event.consumer();
        switch (event.kind()) {
            case SENT -> sent(event);
            case ADDED_PARTITION -> addedPartition();
            case STARTED -> news.add(CHANGE, "You start " + who + ".");
            case TOLD_TO_STOP -> toldToStop(event, who);
            case CRASHED -> crashed(event, who);
            case SLOWED -> news.add(CHANGE, who + " now needs " + GroupSetup.SLOW_SECONDS + " seconds for each record.");
            case SPED_UP -> news.add(CHANGE, who + " needs one second for each record again.");
            case TOOK -> took(event, who);
            case PROCESSED -> processed(event, who);
            case COMMITTED -> committed(event, who);
            case COMMIT_POSTPONED -> news.add(DETAIL, who + " cannot commit in the middle of a rebalance.");
            case COMMIT_FAILED -> commitFailed(event, who);
            case JOINED -> news.add(DETAIL, who + " asks the coordinator to join the group.");
            case REJOINED -> together(event, ROUTINE, "join", "again");
            case GOT -> news.add(CHANGE, who + " gets " + Words.partitions(event.partitions()) + ".");
            case GAVE_UP -> news.add(CHANGE, who + " gives up " + Words.partitions(event.partitions()) + ".");
            case LOST -> news.add(CHANGE, who + " polls again, and finds that it has lost its partitions.");
            case STOPPED -> stopped(event, who);
            case SAW_PARTITION -> together(event, DETAIL, "notice", "that the topic has grown");
            case RESUMED -> resumed(event);
            case RESET -> reset(event);
            case TIMED_OUT -> timedOut(who);
            case REFUSED -> news.add(DAMAGE, who + " exits with an error: its `group.instance.id` is still in use.");
            case REBALANCE_BEGAN -> news.add(DETAIL, "A rebalance begins.");
            case NEXT_ROUND -> news.add(DETAIL, "The rebalance goes into another round.");
            case REBALANCE_ENDED -> { }                    // the picture shows it
            case REMOVED -> removed(event, who);
        }
    }

    /** Makes one sentence of all events of this kind. */
    private void together(Event event, Weight weight, String verb, String rest) {
        var all = events.of(event.kind()).list();
        if (all.get(0) == event) {
            var who = Words.consumers(all.stream().map(Event::consumer).toList());
            news.add(weight, who + " " + (all.size() == 1 ? verb + "s" : verb) + " " + rest + ".");
        }
    }

    // ---- the reader's moves ----

    private void sent(Event event) {
        var first = event.record();
        var offset = (event.records().size() == 1 ? "at offset " : "from offset ") + first.offset();
        news.add(ROUTINE, "The producer hashes the key `" + Reading.KEYS.get(first.key()) + "`, and writes "
            + Reading.inWords(event.records()) + " to partition " + first.partition() + ", " + offset + ".");
    }

    private void addedPartition() {
        var moved = IntStream.range(0, Reading.KEYS.size()).filter(key -> !now.routes().get(key).equals(before.routes().get(key)))
            .mapToObj(key -> "`" + Reading.KEYS.get(key) + "` to partition " + now.routes().get(key)).toList();
        var effect = moved.isEmpty() ? "No key changes its partition with this `partitioner.class`."
            : "The producer now sends " + Words.listed(moved) + ". Old records do not move.";
        news.add(CHANGE, "You add partition " + before.partitions() + ". " + effect);
    }

    private void toldToStop(Event event, String who) {
        var consumer = now.consumer(event.consumer());
        if (consumer.life().isUp()) {
            var work = consumer.batch().isEmpty() ? "the rebalance" : "its batch";
            news.add(CHANGE, "You stop " + who + ", but it first finishes " + work + ".");
        } else {
            news.add(CHANGE, "You stop " + who + ".");
        }
    }

    private void crashed(Event event, String who) {
        var moment = event.records().isEmpty() ? "" : " before it has processed " + Reading.inWords(event.records());
        news.add(CHANGE, "You crash " + who + moment + ". Nobody tells the coordinator.");
    }

    // ---- a consumer's work ----

    private void took(Event event, String who) {
        var last = event.records().get(event.records().size() - 1);
        var isOnePartition = last.partition() == event.record().partition();
        var effect = events.size() == 1 && isOnePartition ? ", so its position moves to " + (last.offset() + 1) : "";
        news.add(DETAIL, who + " polls, and takes " + Reading.inWords(event.records()) + effect + ".");
    }

    private void processed(Event event, String who) {
        var start = who + " processes " + event.record();
        var times = now.events().before(event).of(Kind.PROCESSED).with(event.record()).size() + 1;
        var overtaker = now.overtaker(event.record());
        if (times > 1) {
            news.add(DAMAGE, start + ", which has now been processed " + (times == 2 ? "twice." : times + " times."));
        } else if (overtaker.isPresent()) {
            news.add(DAMAGE, start + ", after the newer " + overtaker.get() + ".");
        } else if (now.setup().commits(Commit.AFTER) && events.size() == 1) {
            news.add(DETAIL, start + ". It has not committed that yet.");
        } else {
            news.add(ROUTINE, start + ".");
        }
    }

    /** Names the offsets that have moved, although a commit has the positions in all of the consumer's partitions. */
    private void committed(Event event, String who) {
        var moved = event.partitions().stream()
            .filter(partition -> !event.offsets().get(partition).equals(before.committed().getOrDefault(partition, 0)))
            .map(partition -> "offset " + event.offsets().get(partition) + " for partition " + partition).toList();
        var offsets = moved.isEmpty() || moved.size() > MOST_OFFSETS_NAMED ? "its positions" : Words.listed(moved);
        if (isOutside(event, before) && now.state().equals("empty")) {
            news.add(DAMAGE, who + " commits " + offsets + ", although it has left: the empty group accepts that.");
        } else {
            news.add(ROUTINE, who + " commits " + offsets + ".");
        }
    }

    private void commitFailed(Event event, String who) {
        var reason = isOutside(event, now) ? ", because it has lost its membership" : "";
        news.add(DAMAGE, "The commit of " + who + " fails" + reason + ".");
    }

    // ---- where a consumer starts, which is news only if it decides about a record ----

    private void resumed(Event event) {
        var partition = event.offsets().firstKey();
        var offset = event.offsets().get(partition);
        if (offset < now.log(partition).size()) {
            news.add(DETAIL, "Partition " + partition + " is read from its committed offset, " + offset + ".");
        }
    }

    private void reset(Event event) {
        var partition = event.offsets().firstKey();
        var start = "Partition " + partition + " has no committed offset, so ";
        if (event.offsets().get(partition) > 0) {
            news.add(DAMAGE, start + "`auto.offset.reset=latest` chooses its end.");
        } else if (!now.log(partition).isEmpty()) {
            news.add(DETAIL, start + "`auto.offset.reset=earliest` chooses its beginning.");
        }
    }

    // ---- the end of a membership ----

    private void stopped(Event event, String who) {
        if (isOutside(event, before)) {
            news.add(CHANGE, who + " exits.");
        } else if (now.setup().isStatic()) {
            news.add(CHANGE, who + " exits, but with its `group.instance.id` it keeps its place.");
        } else {
            news.add(CHANGE, who + " leaves the group.");
        }
    }

    private void timedOut(String who) {
        var effect = now.setup().isStatic() ? "stops its heartbeats" : "leaves the group";
        news.add(DAMAGE, who + " has not polled for " + now.setup().pollIntervalSeconds()
            + " seconds (`max.poll.interval.ms`), so it " + effect + ".");
    }

    private void removed(Event event, String who) {
        if (event.silentSeconds() == 0) {
            news.add(CHANGE, "The coordinator removes " + who + ".");
            return;
        }
        var member = now.consumer(event.consumer()).life().isUp() ? "the old session of " + who : who;
        var silence = Words.counted(event.silentSeconds(), "second") + " of silence";
        var limit = event.silentSeconds() == GroupSetup.SESSION_SECONDS ? " (`" + now.setup().sessionSetting() + "`)" : "";
        news.add(CHANGE, "The coordinator removes " + member + " after " + silence + limit + ".");
    }

    private static boolean isOutside(Event event, GroupScene scene) {
        return scene.consumer(event.consumer()).standing() == Standing.OUTSIDE;
    }
}
