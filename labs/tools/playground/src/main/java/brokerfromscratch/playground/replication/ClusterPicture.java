package brokerfromscratch.playground.replication;

import static brokerfromscratch.playground.replication.NodeIds.CONSUMER;
import static brokerfromscratch.playground.replication.NodeIds.NONE;
import static brokerfromscratch.playground.replication.NodeIds.PRODUCER;

import brokerfromscratch.playground.game.Words;
import brokerfromscratch.playground.replication.ClusterLayout.Point;
import brokerfromscratch.playground.replication.ClusterScene.Attempt;
import brokerfromscratch.playground.replication.ClusterScene.Node;
import brokerfromscratch.playground.replication.ClusterScene.State;
import brokerfromscratch.playground.replication.ClusterScene.Timer;
import brokerfromscratch.playground.replication.Message.Type;
import brokerfromscratch.recording.LogRows;
import brokerfromscratch.recording.LogRows.Caption;
import brokerfromscratch.recording.Markup;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Draws a {@link ClusterScene}. The logs are drawn as in the recordings, and all looks come from {@code scene.css}. */
final class ClusterPicture {
    private final ClusterScene now;
    private final ClusterScene before;
    private final ClusterLayout layout;
    private final Markup svg = new Markup();
    private final LogRows rows;

    ClusterPicture(ClusterScene now, ClusterScene before, ClusterLayout layout) {
        this.now = now;
        this.before = before;
        this.layout = layout;
        this.rows = layout.rows(svg, now.nodes().stream().mapToInt(node -> Math.max(node.log().size(), node.kept().size()))
            .max().orElse(0));
    }

    String svg() {
        svg.scene(layout.size.x(), layout.size.y() - lift(), String.join(". ", now.facts()));
        rows.offsets();
        Link.CUTTABLE.forEach(this::link);
        if (now.reads().broker() != NONE) {
            link(new Link(CONSUMER, now.reads().broker()));
        }
        now.nodes().forEach(this::broker);
        producer();
        consumer();
        now.nodes().forEach(this::log);
        if (now.marks().words() > 1) {
            controller();
            now.marks().timer().ifPresentOrElse(this::timer, () -> now.obstacle().ifPresent(this::obstacle));
        }
        messages();
        return svg.raw("</svg>").toString();
    }

    // ---- the network ----

    private void link(Link link) {
        var wire = layout.wire(link);
        var isCut = now.network().cuts().contains(link);
        var isEmpty = Stream.concat(now.network().messages().stream(), now.network().losses().stream())
            .noneMatch(message -> message.link().equals(link));
        var attempt = now.writes().attempt();
        var isIdle = now.node(link.second()).isDown() || link.first() > 0 && now.node(link.first()).isDown()
            || link.first() == PRODUCER && link.second() != (attempt.broker() != NONE ? attempt.broker() : now.writes().leader());
        svg.part(link.key(), "link" + when(isCut, "broken") + when(isIdle, "idle"), 0, 0)
            .add("><path d='%s'/><path class='reach' d='%s'/>", wire.path(), wire.path())
            .add("<circle class='handle%s' cx='%d' cy='%d' r='10'/>", when(!isCut && isEmpty, "spot"), wire.spot().x(),
                wire.spot().y())
            .raw(isCut ? "<path class='cross' d='M" + wire.spot().plus(-4, -4) + "l8 8m0-8l-8 8'/></g>" : "</g>");
    }

    private void messages() {
        var network = now.network();
        var shown = new ArrayList<>(GameHistory.without(network.shown(), network.losses()));
        for (var message : shown) {
            if (!network.stops(message)) {
                var wire = layout.wire(message.from(), message.to());
                svg.part("way of " + message.key(), "way", 0, 0)
                    .add("><path class='flow' d='%s'/><path class='tip' d='%s'/></g>", wire.path(), wire.tip());
            }
        }
        shown.addAll(network.losses());
        for (var message : shown) {
            var above = shown.subList(0, shown.indexOf(message)).stream().filter(each -> each.link().equals(message.link()));
            message(message, 24 * (int) above.count());
        }
    }

    private void message(Message message, int lower) {
        var wire = layout.wire(message.from(), message.to());
        var isLost = now.network().losses().contains(message);
        var looks = isLost || message.type() == Type.ERROR ? " wrong" : now.network().stops(message) ? " held"
            : when(message.type() == Type.ACKNOWLEDGEMENT, "good") + when(message.type() == Type.FETCH, "minor");
        var indent = layout == ClusterLayout.NARROW ? 5 : 0;      // for an arrow, because the message hides that of a short wire
        var half = 7 * message.label().length() / 2 + 11 + indent;
        svg.part(message.key(), "message travels" + looks, Math.max(half, Math.min(wire.spot().x(), layout.size.x() - half)),
                wire.spot().y() + lower).add(" data-from='%s'>", wire.start().toString())
            .add("<rect class='handle' x='%d' y='-11' width='%d' height='22' rx='11'/>", -half, 2 * half)
            .add("<text class='middle' x='%d' y='4.5'>%s</text>", indent, message.label())
            .add(indent == 0 ? "" : wire.end().y() > wire.start().y() ? "<polygon points='%d,-3 %d,4 %d,-3'/>"
                : "<polygon points='%d,3 %d,-4 %d,3'/>", 7 - half, 11 - half, 15 - half)
            .raw(isLost ? "<path d='M" + (6 - half) + " 0H" + (half - 6) + "'/></g>" : "</g>");
    }

    /** Returns where the last message for a machine was, from where its new record comes. */
    private Point arrival(int receiver, Point otherwise) {
        return before.network().shown().stream().filter(each -> each.to() == receiver && each.type() != Type.FETCH).findFirst()
            .map(each -> layout.wire(each.link()).spot()).orElse(otherwise);
    }

    // ---- the brokers ----

    private void broker(Node node) {
        var id = node.id();
        var role = now.role(id);
        rows.card(id, "row " + (node.isDown() ? "killed" : role.replace(' ', '-')) + when(!now.hasReplica(id), "without-log"),
            new Caption("broker " + id, role, ""), !role.equals(before.role(id)) && !before.role(id).isEmpty());
    }

    private void log(Node node) {
        var id = node.id();
        var old = before.node(id);
        var leader = now.leadership().leader();
        var source = arrival(id, layout.wire(leader == id || leader == NONE ? PRODUCER : leader, id).spot()).plus(-29, -20);
        node.kept().stream().filter(rows::isShown).forEach(entry -> rows.entry(id, entry,
            when(entry.offset() < node.highWatermark(), "committed") + when(now.lost().contains(entry.value()), "lost")
                + when(node.isDown(), "faded"), source.toString(), !old.kept().contains(entry)));
        old.log().stream().skip(node.kept().size()).filter(rows::isShown).forEach(entry -> rows.removed(id, entry));
        if (now.marks().words() > 0 && now.hasReplica(id) && !node.isDown() && node.state() != State.STARTING) {
            rows.highWatermark(id, node.highWatermark(), node.highWatermark() != old.highWatermark());
        }
    }

    private void controller() {
        if (now.controller() != NONE) {
            svg.part("controller", "badge", rows.x() + 11, rows.top(now.controller()) + 48);
            svg.raw("><rect width='86' height='18' rx='9'/><text class='middle' x='43' y='13.5'>controller</text></g>");
        }
        if (now.marks().words() > 2) {
            var leadership = now.leadership();
            svg.add("<text class='%s' x='%d' y='%d'>in sync: %s</text>",
                leadership.isr().equals(before.leadership().isr()) ? "soft" : "news", layout.status.x(), layout.status.y(),
                leadership.isr().isEmpty() ? "nobody" : Words.listed(leadership.isr()));
            var missing = now.controller() == NONE ? leadership.leader() == NONE ? "no controller, no leader" : "no controller"
                : leadership.leader() == NONE ? "no leader" : "";
            svg.add("<text class='%s end' x='358' y='%d'>%s</text>", missing.isEmpty() ? "soft" : "alarm", layout.status.y(),
                missing.isEmpty() ? "leader epoch " + leadership.epoch() : missing);
        }
    }

    /** The timer is no part, because its text must not fade in. */
    private void timer(Timer timer) {
        svg.add("<g class='countdown' transform='translate(%s)'>", layout.timer.plus(0, -lift()).toString())
            .add("<rect class='slot' width='356' height='22' rx='6'/><rect class='rest' width='%d' height='22' rx='6'/>",
                356 * timer.leftMs() / timer.totalMs())
            .add("<text x='8' y='15.5'>%s</text></g>", timer.toString());
    }

    private void obstacle(String text) {
        var place = layout.timer.plus(178, 15 - lift());
        svg.add("<text class='alarm middle' x='%d' y='%d'>%s</text>", place.x(), place.y(), text);
    }

    /** The first challenge has no line with the in-sync replicas, so a timer below that line moves up. */
    private int lift() {
        return layout == ClusterLayout.NARROW && now.marks().words() < 3 ? 20 : 0;
    }

    // ---- the clients ----

    private void producer() {
        var writes = now.writes();
        var done = writes.acknowledged().size();
        var status = writes.records() == 0 ? "writes records"
            : !writes.isWaiting() ? "told: " + Readings.letter(done - 1) + " is stored"
            : switch (writes.attempt().failure()) {
                case "" -> "waits for a response";
                case Attempt.NO_CONNECTION, Attempt.NO_RESPONSE -> writes.attempt().failure();
                case "NOT_ENOUGH_REPLICAS", "NOT_ENOUGH_REPLICAS_AFTER_APPEND" -> "told: too few in sync";
                case "REQUEST_TIMED_OUT" -> "told: timed out";
                case "NOT_LEADER_OR_FOLLOWER" -> "told: not the leader";
                default -> "told: error";
            };
        var isLate = writes.waitedMs() >= 1_000;
        client(PRODUCER, isLate ? writes.current() + " has waited " + writes.waitedMs() / 1_000 + " s" : status, isLate);
        var shown = last(writes.records(), number -> now.lost().contains(Readings.letter(number)) || number == done);
        for (int number : shown) {
            var letter = Readings.letter(number);
            var place = chip(PRODUCER, shown.indexOf(number));
            var looks = number >= done ? "entry void" : "promised" + when(now.lost().contains(letter), "lost struck");
            record("sent " + letter, looks, letter, place, place, number < done && !before.isAcknowledged(letter));
        }
    }

    private void consumer() {
        var reads = now.reads();
        client(CONSUMER, reads.broker() == NONE ? "looks for the leader" : reads.seen().isEmpty() ? "reads records"
            : "has read " + reads.seen().get(reads.seen().size() - 1).value(), false);
        var shown = last(reads.seen().size(), number -> now.lost().contains(reads.seen().get(number).value()));
        for (int number : shown) {
            var entry = reads.seen().get(number);
            var place = chip(CONSUMER, shown.indexOf(number));
            var looks = now.lost().contains(entry.value()) ? "promised lost struck" : reads.isRepeated(entry) ? "entry wrong"
                : "entry committed epoch-" + entry.epoch() % 4;
            record("read " + number, looks, entry.value(), place, arrival(CONSUMER, place.plus(12, 12)).plus(-12, -12),
                !before.reads().seen().contains(entry));
        }
    }

    /** Returns the numbers of the records that fit into a client's card: the important ones, and otherwise the last. */
    private List<Integer> last(int records, Predicate<Integer> isImportant) {
        return IntStream.range(0, records).boxed()
            .sorted(Comparator.comparingInt(number -> -number - (isImportant.test(number) ? records : 0)))
            .limit(layout.chips).sorted().toList();
    }

    private void client(int id, String status, boolean isAlarm) {
        var name = id == PRODUCER ? "producer" : "consumer";
        var size = layout.clientSize;
        svg.part(name, "node", layout.client(id).x(), layout.client(id).y())
            .add("><rect class='card handle' width='%d' height='%d' rx='9'/>", size.x(), size.y())
            .add("<text class='name' x='7' y='22'>%s</text>", name)
            .add("<text class='%s' x='7' y='%d'>%s</text>", isAlarm ? "alarm" : "role", size.y() * 7 / 8, status);
        IntStream.range(0, layout.chips).mapToObj(layout::chip)
            .forEach(place -> svg.add("<rect class='slot' x='%d' y='%d' width='24' height='24' rx='5'/>", place.x(), place.y()));
        svg.raw("</g>");
    }

    private Point chip(int client, int place) {
        return layout.client(client).plus(layout.chip(place).x(), layout.chip(place).y());
    }

    private void record(String key, String classes, String value, Point place, Point source, boolean isNew) {
        svg.part(key, classes, place.x(), place.y()).add(" data-from='%s'>", source.toString())
            .raw(isNew ? "<rect class='halo' x='-3' y='-3' width='30' height='30' rx='7'/>" : "")
            .add("<rect class='cell' width='24' height='24' rx='5'/><text class='value middle' x='12' y='17'>%s</text>", value)
            .raw(classes.endsWith("struck") ? "<path d='M3 21L21 3'/></g>" : "</g>");
    }

    private static String when(boolean applies, String word) {
        return applies ? " " + word : "";
    }
}
