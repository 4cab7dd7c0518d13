package brokerfromscratch.playground.groups;

import brokerfromscratch.playground.groups.ConsumerState.Life;
import brokerfromscratch.playground.groups.ConsumerState.Standing;
import brokerfromscratch.playground.groups.Event.Kind;
import brokerfromscratch.playground.groups.GroupLayout.Box;
import brokerfromscratch.recording.Markup;
import java.util.Collections;
import java.util.List;
import java.util.stream.IntStream;

/** Draws a {@link GroupScene}. A record has the colour of its key. All looks come from {@code scene.css}. */
final class GroupPicture {
    private static final int LABELS = 102;                 // the width of the words before a partition's records
    private static final int PLACES = 7;                   // for records in a partition; it shows the last ones
    private static final int PITCH = 35;
    private static final int CELL = 30;

    private final GroupScene now;
    private final GroupLayout layout;
    private final List<Reading> processed;
    private final List<Reading> skipped;
    private final Markup svg = new Markup();

    GroupPicture(GroupScene now, boolean isWide) {
        this.now = now;
        var rules = now.rules();
        layout = new GroupLayout(isWide, rules.mayAddPartition() ? GroupSetup.MOST_PARTITIONS : now.partitions(),
            rules.mostConsumers());
        processed = now.processed();
        skipped = now.skipped();
    }

    String svg() {
        svg.scene(layout.width(), layout.height(), String.join(". ", now.facts()));
        headings();
        if (layout.isWide()) {
            wires();
        }
        IntStream.range(0, Reading.KEYS.size()).forEach(this::key);
        IntStream.range(0, now.partitions()).forEach(this::partition);
        now.consumers().forEach(this::consumer);
        if (now.partitions() < layout.partitions()) {
            vacancy("partition", layout.partition(now.partitions()));
        }
        if (now.consumers().size() < layout.consumers()) {
            vacancy("consumer", layout.consumer(now.consumers().size() + 1));
        }
        now.records().stream().filter(record -> record.offset() >= firstShown(record.partition())).forEach(this::stored);
        IntStream.range(0, now.partitions()).forEach(this::marks);
        now.consumers().forEach(this::batch);
        results();
        return svg.raw("</svg>").toString();
    }

    private void headings() {
        if (layout.isWide()) {
            text("soft", 4, 13, "producer's keys");
            text("soft", layout.partition(0).x() + 2, 13, "topic, on the broker");
        }
        var first = layout.consumer(1);
        text(now.isRebalancing() ? "warm" : "soft", first.x() + 2, layout.isWide() ? 13 : first.y() - 6,
            (layout.isWide() && !now.isRebalancing() ? "consumer group: " : "group: ") + now.state());
    }

    private void wires() {
        for (int key = 0; key < Reading.KEYS.size(); key++) {
            wire("key-" + key, layout.key(key), layout.partition(now.routes().get(key)), 8 * key - 12);
        }
        for (var consumer : now.consumers()) {
            consumer.positions().keySet().forEach(partition -> wire(consumer.owns(partition) ? "owned" : "stale",
                layout.partition(partition), layout.consumer(consumer.id()), 10 * partition - 5 * (layout.partitions() - 1)));
        }
    }

    /** @param shift keeps the arrows apart that end at the same box */
    private void wire(String looks, Box from, Box to, int shift) {
        var bend = (from.right() + to.x()) / 2;
        var y = to.middle() + shift;
        svg.part("wire " + looks + " " + from.y() + " " + to.y(), "wire " + looks, 0, 0)
            .add("><path d='M%d %dC%d %d %d %d %d %dh6m-5 -4l5 4l-5 4'/></g>", from.right(), from.middle(), bend, from.middle(),
                bend - 6, y, to.x() - 8, y);
    }

    private void key(int key) {
        var box = layout.key(key);
        svg.part("key " + key, "entry epoch-" + key, box.x(), box.y())
            .add("><rect class='cell' width='%d' height='%d' rx='9'/>", box.width(), box.height());
        text(layout.isWide() ? "name middle" : "middle", box.width() / 2, box.height() / 2 + 5,
            Reading.KEYS.get(key) + (layout.isWide() ? "" : " › " + now.routes().get(key)));
        svg.raw("</g>");
    }

    private void vacancy(String what, Box box) {
        svg.part("new " + what, "vacancy", box.x(), box.y())
            .add("><rect class='card handle' width='%d' height='%d' rx='9'/>", box.width(), box.height());
        text("middle", box.width() / 2, box.height() / 2 + 5, (box.width() < 150 ? "+ " : "+ add a ") + what);
        svg.raw("</g>");
    }

    // ---- the partitions ----

    private void partition(int partition) {
        var box = layout.partition(partition);
        var end = now.log(partition).size();
        var owner = now.owner(partition).map(each -> "consumer " + each.id());
        svg.part("partition " + partition, "node", box.x(), box.y())
            .add("><rect class='card' width='%d' height='%d' rx='9'/>", box.width(), box.height());
        text("news", 8, box.line(1), "partition " + partition);
        text("soft", 8, box.line(2), "end " + end);
        text(owner.isPresent() ? "soft" : "warm", 8, box.line(3), owner.orElse("no reader"));
        for (int place = end; place < PLACES; place++) {
            svg.add("<rect class='slot' x='%d' y='%d' width='%d' height='32' rx='5'/>", LABELS + place * PITCH,
                box.height() / 2 - 16, CELL);
        }
        if (!now.committed().containsKey(partition)) {
            text("soft", LABELS, box.height() / 2 + 28 + air(), "nothing committed");
        }
        svg.raw("</g>");
    }

    /** Returns the extra distance between the records and the words of their marks, if the card has room for it. */
    private int air() {
        return (layout.partition(0).height() - 62) / 4;
    }

    private int firstShown(int partition) {
        return Math.max(0, now.log(partition).size() - PLACES);
    }

    private Box place(int partition, int offset) {
        var box = layout.partition(partition);
        return new Box(box.x() + LABELS + Math.max(0, offset - firstShown(partition)) * PITCH, box.middle() - 16, CELL, 32);
    }

    private void stored(Reading record) {
        var times = Collections.frequency(processed, record);
        var looks = skipped.contains(record) ? "removed" : times > 1 ? "wrong" : colour(record, times == 1);
        cell("stored " + record.name(), looks, record, place(record.partition(), record.offset()), layout.key(record.key()));
        text("middle", CELL / 2, 28, Integer.toString(record.offset()));
        svg.raw("</g>");
    }

    private void marks(int partition) {
        now.owner(partition).ifPresent(owner -> mark("position", partition, owner.positions().get(partition), -1));
        if (now.committed().containsKey(partition)) {
            mark("committed", partition, now.committed().get(partition), 1);
        }
    }

    /** Draws a pin before the record at this offset: from above if {@code side} is -1, and from below if it is 1. */
    private void mark(String name, int partition, int offset, int side) {
        var place = place(partition, offset);
        var isFarRight = offset - firstShown(partition) > PLACES - 3;
        svg.part(name + " " + partition, "pin " + name + "-pin", place.x() - 2, place.middle())
            .add("><path d='M0 %dV%dl-4 %dh8l-4 %d'/>", side, (20 + air()) * side, 7 * side, -7 * side);
        text(isFarRight ? "end" : "", isFarRight ? -8 : 8, side < 0 ? -19 - air() : 28 + air(), name + " " + offset);
        svg.raw("</g>");
    }

    // ---- the consumers ----

    private void consumer(ConsumerState consumer) {
        var box = layout.consumer(consumer.id());
        var isRoomy = box.width() > 150;
        var looks = !consumer.life().isUp() ? "killed" : consumer.standing() != Standing.MEMBER ? "paused"
            : consumer.positions().isEmpty() ? "not-in-sync" : "leader";
        svg.part("consumer " + consumer.id(), "node " + looks, box.x(), box.y())
            .add("><rect class='card' width='%d' height='%d' rx='9'/>", box.width(), box.height());
        var left = isRoomy ? 10 : box.width() > 100 ? 8 : 4;
        text(isRoomy ? "name" : box.width() > 100 ? "news" : "", left, box.line(1) + 1, "consumer " + consumer.id());
        text(isRoomy || !consumer.life().isUp() ? "role" : "detail", left, box.line(2),
            isRoomy && !consumer.unfinished().isEmpty() ? "works on" : consumer.activity(now.setup()));
        text(isRoomy ? "warm" : "warm plain", left, box.line(3), remark(consumer, isRoomy));
        if (now.silent().containsKey(consumer.id())) {
            gauge(box, GroupSetup.SESSION_SECONDS - now.silent().get(consumer.id()), GroupSetup.SESSION_SECONDS);
        } else if (consumer.isSlow() && !consumer.unfinished().isEmpty()) {
            gauge(box, consumer.workedSeconds() + 1, GroupSetup.SLOW_SECONDS);
        }
        svg.raw("</g>");
    }

    /** Returns the most urgent thing that the consumer's activity does not say. */
    private String remark(ConsumerState consumer, boolean isRoomy) {
        var secondsLeft = now.setup().pollIntervalSeconds() - consumer.secondsSincePoll();
        var isBusy = !consumer.batch().isEmpty();
        if (now.silent().containsKey(consumer.id())) {
            return (!isRoomy ? "" : consumer.life().isUp() ? "old session: " : "still a member: ") + "silent "
                + now.silent().get(consumer.id()) + " s";
        } else if (isBusy && consumer.standing() == Standing.OUTSIDE) {
            return isRoomy ? "no longer a member" : "dropped out";
        } else if (consumer.life() == Life.STOPPING) {
            return "will stop";
        } else if (!consumer.unfinished().isEmpty() && consumer.standing() == Standing.MEMBER && secondsLeft < 10) {
            return (isRoomy ? "must poll within " : "poll in ") + Math.max(0, secondsLeft) + " s";
        } else if (now.awaited().contains(consumer.id())) {
            return isRoomy ? "the others wait for it" : "others wait";
        }
        return consumer.isSlow() ? "slow" : "";
    }

    private void gauge(Box card, int value, int most) {
        svg.add("<rect class='gauge' x='8' y='%d' width='%d' height='3' rx='1.5'/>", card.height() - 6,
            (card.width() - 16) * Math.max(0, value) / most);
    }

    /** Shows the next records of the batch, if the card has room for them. */
    private void batch(ConsumerState consumer) {
        var box = layout.consumer(consumer.id());
        var records = consumer.unfinished();
        for (int i = 0; i < Math.min(records.size(), (box.width() - 84) / PITCH); i++) {
            var record = records.get(i);
            cell("taken " + consumer.id() + " " + record.name(), colour(record, false), record,
                new Box(box.x() + 84 + i * PITCH, box.middle() - 10, CELL, 20), place(record.partition(), record.offset()));
            svg.raw("</g>");
        }
    }

    // ---- what was processed ----

    private void results() {
        var y = layout.height() - 22;
        var repeated = processed.stream().filter(record -> Collections.frequency(processed, record) > 1).distinct().toList();
        var damage = (summary("twice", repeated) + "  " + summary("never", skipped)).trim();
        text("soft", 4, y + 15, processed.isEmpty() ? "processed: nothing" : "processed:");
        text("alarm end", layout.width() - 2, y + 15, damage);
        var first = Math.max(0, processed.size() - (layout.width() - 82 - 8 * damage.length()) / PITCH);
        var events = now.events().of(Kind.PROCESSED).list();
        for (int i = first; i < processed.size(); i++) {
            var record = processed.get(i);
            var isWrong = processed.indexOf(record) < i || now.overtaker(record).isPresent();
            cell("processed " + i, isWrong ? "wrong" : colour(record, true), record,
                new Box(82 + (i - first) * PITCH, y, CELL, 20), layout.consumer(events.get(i).consumer()));
            svg.raw("</g>");
        }
    }

    private String summary(String word, List<Reading> records) {
        var named = records.stream().limit(layout.isWide() ? 4 : 2).map(Reading::name).toList();
        return named.isEmpty() ? "" : word + ": " + String.join(" ", named) + (named.size() < records.size() ? " …" : "");
    }

    private static String colour(Reading record, boolean isFilled) {
        return "epoch-" + record.key() + (isFilled ? " committed" : "");
    }

    /** Begins a record that arrives from {@code source}. The caller ends its group. */
    private void cell(String key, String looks, Reading record, Box place, Box source) {
        svg.part(key, "entry " + looks, place.x(), place.y())
            .add(" data-from='%d %d'>", source.x() + (source.width() - CELL) / 2, source.middle() - place.height() / 2)
            .add("<rect class='cell' width='%d' height='%d' rx='5'/>", CELL, place.height());
        text("word middle", CELL / 2, 14, record.name());
    }

    private void text(String classes, int x, int y, String words) {
        svg.add("<text class='%s' x='%d' y='%d'>%s</text>", classes, x, y, words);
    }
}
