package brokerfromscratch.playground.groups;

import brokerfromscratch.playground.game.Box;
import brokerfromscratch.playground.game.Canvas;
import brokerfromscratch.playground.groups.Event.Kind;
import brokerfromscratch.playground.groups.GroupLayout.CardSize;
import brokerfromscratch.recording.Markup;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;

/**
 * Decides what the picture of a {@link GroupScene} shows, and with which classes of {@code scene.css}. The places are in
 * {@link GroupLayout}, and the markup is in {@link GroupShapes}. A record has the colour of its key.
 */
final class GroupPicture {
    private final GroupScene now;
    private final GroupLayout layout;
    private final Canvas canvas = new Canvas(new Markup());
    private final GroupShapes shapes;
    private final List<Reading> processed;
    private final List<Reading> skipped;

    GroupPicture(GroupScene now, GroupLayout layout) {
        this.now = now;
        this.layout = layout;
        this.shapes = new GroupShapes(canvas, layout);
        this.processed = now.processed();
        this.skipped = now.skipped();
    }

    String svg() {
        return canvas.picture(layout.width(), layout.height(), now.facts(), () -> {
            if (layout instanceof WideLayout wide) {
                drawColumnHeadings();
                drawKeysWithArrows(wide);
            } else {
                drawGroupHeading("group");
                drawKeysWithNumbers();
            }
            partitions().forEach(this::drawPartition);
            now.consumers().forEach(this::drawConsumer);
            drawVacancies();
            now.records().stream().filter(record -> record.offset() >= firstShown(record.partition())).forEach(this::drawStored);
            partitions().forEach(this::drawPins);
            now.consumers().forEach(this::drawBatch);
            drawResults();
        });
    }

    // ---- headings and keys ----

    /** During a rebalance, the state is a long word, which leaves room only for a short name. */
    private void drawColumnHeadings() {
        canvas.text("soft", layout.heading(layout.key(0)), "producer's keys");
        canvas.text("soft", layout.heading(layout.partition(0)), "topic, on the broker");
        drawGroupHeading(now.events().endInRebalance() ? "group" : "consumer group");
    }

    private void drawGroupHeading(String name) {
        var looks = now.events().endInRebalance() ? "warm" : "soft";
        canvas.text(looks, layout.heading(layout.consumer(1)), name + ": " + now.state());
    }

    /** Draws the way of each key: to its partition, and from there to a consumer. */
    private void drawKeysWithArrows(WideLayout wide) {
        keys().forEach(key -> {
            var partition = now.routes().get(key);
            shapes.arrow("wire key-" + key, wide.key(key), wide.partition(partition), wide.inletOfPartition(partition, key));
        });
        for (var consumer : now.consumers()) {
            for (int partition : consumer.positions().keySet()) {
                shapes.arrow(consumer.owns(partition) ? "wire owned" : "wire stale", wide.partition(partition),
                    wide.consumer(consumer.id()), wide.inletOfConsumer(consumer.id(), partition));
            }
        }
        keys().forEach(key -> shapes.key(key, "name middle", Reading.KEYS.get(key)));
    }

    private void drawKeysWithNumbers() {
        keys().forEach(key -> shapes.key(key, "middle", Reading.KEYS.get(key) + " › " + now.routes().get(key)));
    }

    private void drawVacancies() {
        if (now.partitions() < now.mostPartitions()) {
            shapes.vacancy("partition", layout.partition(now.partitions()));
        }
        if (now.consumers().size() < now.rules().mostConsumers()) {
            shapes.vacancy("consumer", layout.consumer(now.consumers().size() + 1));
        }
    }

    // ---- the partitions ----

    private void drawPartition(int partition) {
        var owner = now.owner(partition).map(each -> "consumer " + each.id());
        shapes.partition(partition, now.log(partition).size(), owner, now.committed().containsKey(partition));
    }

    private void drawStored(Reading record) {
        shapes.record("stored " + record.name(), looksInPartition(record), record, placeOf(record), layout.key(record.key()));
    }

    private String looksInPartition(Reading record) {
        if (skipped.contains(record)) {
            return "removed";
        }
        return switch (Collections.frequency(processed, record)) {
            case 0 -> outlined(record);
            case 1 -> filled(record);
            default -> "wrong";
        };
    }

    private void drawPins(int partition) {
        now.owner(partition).map(owner -> owner.positions().get(partition))
            .ifPresent(offset -> shapes.positionPin(partition, slotOf(partition, offset), offset));
        Optional.ofNullable(now.committed().get(partition))
            .ifPresent(offset -> shapes.committedPin(partition, slotOf(partition, offset), offset));
    }

    private Box placeOf(Reading record) {
        return layout.stored(record.partition(), slotOf(record.partition(), record.offset()));
    }

    /** Returns the slot of an offset, or the first slot if the offset is no longer shown. */
    private int slotOf(int partition, int offset) {
        return Math.max(0, offset - firstShown(partition));
    }

    private int firstShown(int partition) {
        return Math.max(0, now.log(partition).size() - GroupLayout.SLOTS);
    }

    // ---- the consumers ----

    private void drawConsumer(ConsumerState consumer) {
        shapes.consumer(consumer.id(), new ConsumerCard(consumer, now, CardSize.of(layout.consumer(consumer.id()))));
    }

    private void drawBatch(ConsumerState consumer) {
        var records = consumer.unfinished();
        for (int slot = 0; slot < Math.min(records.size(), layout.batchSlots()); slot++) {
            var record = records.get(slot);
            shapes.record("taken " + consumer.id() + " " + record.name(), outlined(record), record,
                layout.taken(consumer.id(), slot), placeOf(record));
        }
    }

    // ---- what was processed ----

    private void drawResults() {
        var repeated = processed.stream().filter(record -> Collections.frequency(processed, record) > 1).distinct().toList();
        var damage = (summary("twice", repeated) + "  " + summary("never", skipped)).trim();
        canvas.text("soft", layout.resultsStart(), processed.isEmpty() ? "processed: nothing" : "processed:");
        canvas.text("alarm end", layout.resultsEnd(), damage);
        var events = now.events().of(Kind.PROCESSED).list();
        var first = Math.max(0, events.size() - layout.resultSlots(damage));
        for (int i = first; i < events.size(); i++) {
            var record = events.get(i).record();
            var isRepetition = processed.indexOf(record) < i;
            var looks = isRepetition || now.overtaker(record).isPresent() ? "wrong" : filled(record);
            shapes.record("processed " + i, looks, record, layout.result(i - first), layout.consumer(events.get(i).consumer()));
        }
    }

    private String summary(String label, List<Reading> records) {
        if (records.isEmpty()) {
            return "";
        }
        var names = records.stream().limit(layout.damageNamed()).map(Reading::name).toList();
        return label + ": " + String.join(" ", names) + (names.size() < records.size() ? " …" : "");
    }

    /** Returns the colour of a record's key. The keys use the colours that the other board has for epochs. */
    private static String outlined(Reading record) {
        return "epoch-" + record.key();
    }

    private static String filled(Reading record) {
        return outlined(record) + " committed";
    }

    private static IntStream keys() {
        return IntStream.range(0, Reading.KEYS.size());
    }

    private IntStream partitions() {
        return IntStream.range(0, now.partitions());
    }
}
