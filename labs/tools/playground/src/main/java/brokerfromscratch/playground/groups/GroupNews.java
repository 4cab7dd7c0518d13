package brokerfromscratch.playground.groups;

import brokerfromscratch.playground.game.Words;
import brokerfromscratch.playground.groups.ConsumerState.Standing;
import brokerfromscratch.playground.groups.Event.Kind;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;

/** Describes the events between two scenes. If four consumers are busy, it leaves out the least important sentences. */
final class GroupNews {
    private static final int MOST_LETTERS = 170;

    private enum Weight { ROUTINE, DETAIL, CHANGE, DAMAGE }

    private record Sentence(Weight weight, String text) {}

    private final GroupScene before;
    private final GroupScene now;
    private final Events news;
    private final List<Sentence> sentences = new ArrayList<>();

    GroupNews(GroupScene before, GroupScene now) {
        this.before = before;
        this.now = now;
        this.news = now.events().from(before.events().size());
        news.list().forEach(this::describe);
        var skipped = new ArrayList<>(now.skipped());
        skipped.removeAll(before.skipped());
        if (!skipped.isEmpty()) {
            say(Weight.DAMAGE, "Nobody will ever process " + Reading.inWords(skipped) + ".");
        }
        if (isAnybodyWaiting(now) && !now.awaited().isEmpty() && (!isAnybodyWaiting(before) || before.awaited().isEmpty())) {
            say(Weight.DETAIL, "The rebalance waits for " + (now.consumers().stream().anyMatch(each -> each.standing()
                == Standing.MEMBER) ? "the batch of " : "the old session of ") + Words.consumers(now.awaited()) + ".");
        }
        while (text().length() > MOST_LETTERS && sentences.size() > 1) {
            sentences.remove(sentences.stream().reduce((a, b) -> a.weight.compareTo(b.weight) < 0 ? a : b).orElseThrow());
        }
    }

    /** Joins the sentences. If two in a row are about the same consumer, the second begins with "It". */
    String text() {
        var text = new StringBuilder();
        var subject = "";
        for (var sentence : sentences) {
            text.append(!subject.isEmpty() && sentence.text.startsWith(subject) ? "It" + sentence.text.substring(subject.length())
                : sentence.text).append(' ');
            subject = sentence.text.startsWith("Consumer ") ? sentence.text.substring(0, "Consumer 1".length()) : "";
        }
        return text.toString().trim();
    }

    /** A second without news counts, too, because the reader may have to act within a few of them. */
    boolean isMajor() {
        return sentences.isEmpty() || sentences.stream().anyMatch(each -> each.weight != Weight.ROUTINE);
    }

    private static boolean isAnybodyWaiting(GroupScene scene) {
        return scene.consumers().stream().anyMatch(each -> each.standing() == Standing.WAITING);
    }

    private void say(Weight weight, String text) {
        sentences.add(new Sentence(weight, Words.capital(text)));
    }

    private void describe(Event event) {
        var who = "consumer " + event.consumer();
        var setup = now.setup();
        switch (event.kind()) {
            case SENT -> say(Weight.ROUTINE, "The producer hashes the key `" + Reading.KEYS.get(event.record().key())
                + "`, and writes " + Reading.inWords(event.records()) + " to partition " + event.record().partition() + ", "
                + (event.records().size() == 1 ? "at" : "from") + " offset " + event.record().offset() + ".");
            case ADDED_PARTITION -> addedPartition();
            case STARTED -> say(Weight.CHANGE, "You start " + who + ".");
            case TOLD_TO_STOP -> say(Weight.CHANGE, "You stop " + who + (!now.consumer(event.consumer()).life().isUp() ? "."
                : ", but it first finishes "
                + (now.consumer(event.consumer()).batch().isEmpty() ? "the rebalance." : "its batch.")));
            case CRASHED -> say(Weight.CHANGE, "You crash " + who + (event.records().isEmpty() ? ""
                : " before it has processed " + Reading.inWords(event.records())) + ". Nobody tells the coordinator.");
            case SLOWED -> say(Weight.CHANGE, who + " now needs " + GroupSetup.SLOW_SECONDS + " seconds for each record.");
            case SPED_UP -> say(Weight.CHANGE, who + " needs one second for each record again.");
            case TOOK -> took(event, who);
            case PROCESSED -> processed(event, who);
            case COMMITTED -> committed(event, who);
            case COMMIT_POSTPONED -> say(Weight.DETAIL, who + " cannot commit in the middle of a rebalance.");
            case COMMIT_FAILED -> say(Weight.DAMAGE, "The commit of " + who + " fails"
                + (now.consumer(event.consumer()).standing() == Standing.OUTSIDE ? ", because it has lost its membership."
                    : "."));
            case JOINED -> say(Weight.DETAIL, who + " asks the coordinator to join the group.");
            case REJOINED -> together(event, Weight.ROUTINE, " joins", " join", " again.");
            case GOT -> say(Weight.CHANGE, who + " gets " + Words.partitions(event.partitions()) + ".");
            case GAVE_UP -> say(Weight.CHANGE, who + " gives up " + Words.partitions(event.partitions()) + ".");
            case LOST -> say(Weight.CHANGE, who + " polls again, and finds that it has lost its partitions.");
            case STOPPED -> say(Weight.CHANGE, who + (before.consumer(event.consumer()).standing() == Standing.OUTSIDE ? " exits."
                : setup.isStatic() ? " exits, but as a static member it keeps its place." : " leaves the group."));
            case SAW_PARTITION -> together(event, Weight.DETAIL, " notices", " notice", " that the topic has grown.");
            case RESUMED, RESET -> began(event);
            case TIMED_OUT -> say(Weight.DAMAGE, who + " has not polled for " + setup.pollIntervalSeconds() + " seconds, so it "
                + (setup.isStatic() ? "stops its heartbeats." : "leaves the group."));
            case REFUSED -> say(Weight.DAMAGE, who + " exits with an error: its `group.instance.id` is still in use.");
            case REBALANCE_BEGAN -> say(Weight.DETAIL, "A rebalance begins.");
            case REMOVED -> say(Weight.CHANGE, event.number() == 0 ? "The coordinator removes " + who + "."
                : "The coordinator removes " + (now.consumer(event.consumer()).life().isUp() ? "the old session of " : "") + who
                    + " after " + Words.counted(event.number(), "second") + " of silence.");
        }
    }

    private void addedPartition() {
        var moved = IntStream.range(0, Reading.KEYS.size()).filter(key -> !now.routes().get(key).equals(before.routes().get(key)))
            .mapToObj(key -> "`" + Reading.KEYS.get(key) + "` to partition " + now.routes().get(key)).toList();
        say(Weight.CHANGE, "You add partition " + before.partitions() + ". " + (moved.isEmpty() ? "No key changes its partition."
            : "The producer now sends " + Words.listed(moved) + ". Old records do not move."));
    }

    /** Makes one sentence of all events of this kind. */
    private void together(Event event, Weight weight, String singular, String plural, String rest) {
        var all = news.of(event.kind()).list();
        if (all.get(0) == event) {
            say(weight, Words.consumers(all.stream().map(Event::consumer).toList())
                + (all.size() == 1 ? singular : plural) + rest);
        }
    }

    private void took(Event event, String who) {
        var last = event.records().get(event.records().size() - 1);
        var isOnlyNews = news.size() == 1 && last.partition() == event.record().partition();
        say(Weight.DETAIL, who + " polls, and takes "
            + Reading.inWords(event.records()) + (isOnlyNews ? ", so its position moves to " + (last.offset() + 1) : "") + ".");
    }

    private void processed(Event event, String who) {
        var record = event.record();
        var earlier = now.events().before(event).of(Kind.PROCESSED).with(record).size();
        var overtaker = now.overtaker(record);
        if (earlier > 0) {
            say(Weight.DAMAGE, who + " processes " + record + ", which has now been processed "
                + (earlier == 1 ? "twice." : earlier + 1 + " times."));
        } else if (overtaker.isPresent()) {
            say(Weight.DAMAGE, who + " processes " + record + ", after the newer " + overtaker.get() + ".");
        } else if (now.setup().commits("after") && news.size() == 1) {
            say(Weight.DETAIL, who + " processes " + record + ". It has not committed that yet.");
        } else {
            say(Weight.ROUTINE, who + " processes " + record + ".");
        }
    }

    /** A commit has the positions in all of the consumer's partitions. The sentence names those that have moved. */
    private void committed(Event event, String who) {
        var moved = event.partitions().stream()
            .filter(partition -> !event.offsets().get(partition).equals(before.committed().getOrDefault(partition, 0)))
            .map(partition -> "offset " + event.offsets().get(partition) + " for partition " + partition).toList();
        var isLate = before.consumer(event.consumer()).standing() == Standing.OUTSIDE && now.state().equals("empty");
        say(isLate ? Weight.DAMAGE : Weight.ROUTINE, who + " commits " + (moved.isEmpty() || moved.size() > 2 ? "its positions"
            : Words.listed(moved)) + (isLate ? ", although it has left: the empty group accepts that." : "."));
    }

    /** Where a consumer starts is news only if it decides about a record. */
    private void began(Event event) {
        var partition = event.offsets().firstKey();
        var offset = event.offsets().get(partition);
        var end = now.log(partition).size();
        if (event.is(Kind.RESET) && end > 0) {
            say(offset > 0 ? Weight.DAMAGE : Weight.DETAIL, "Partition " + partition
                + " has no committed offset, so reading starts at its " + (offset > 0 ? "end." : "beginning."));
        } else if (offset < end) {
            say(Weight.DETAIL, "Partition " + partition + " is read from its committed offset, " + offset + ".");
        }
    }
}
