package brokerfromscratch.playground;

import static brokerfromscratch.playground.ClusterScene.CONSUMER;
import static brokerfromscratch.playground.ClusterScene.NONE;
import static brokerfromscratch.playground.ClusterScene.PRODUCER;

import brokerfromscratch.playground.ClusterScene.Attempt;
import brokerfromscratch.playground.ClusterScene.Label;
import brokerfromscratch.playground.ClusterScene.Link;
import brokerfromscratch.playground.ClusterScene.Node;
import brokerfromscratch.playground.ClusterScene.Timer;
import brokerfromscratch.recording.Markup;
import java.util.Comparator;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.IntStream;

/**
 * Draws a {@link ClusterScene}. All looks come from {@code scene.css}.
 *
 * <pre>
 *   ┌ producer  [a][b] ┐   ┌ consumer  [a] ┐
 *   └─────┬────────────┘   └───────┬───────┘     a line to the broker that each one uses
 *   ┌ broker 1 ┐ ┌ broker 2 ┐ ┌ broker 3 ┐
 *   │ [a][b]   │ │ [a]      │ │ [a]      │
 *   └──┬────┬──┘ └─┬──────┬─┘ └─┬─────┬──┘
 *      │    ╰──────╯      ╰─────╯     │          the links between the brokers
 *      ╰──────────────────────────────╯
 *   in sync: 1, 2 and 3; and the next timer, or what the cluster waits for
 * </pre>
 */
final class ClusterPicture {
    private static final int CLIENT_WIDTH = 174;
    private static final int CLIENT_HEIGHT = 78;
    private static final int CHIPS = 6;                    // records in a client's card
    private static final int BROKER_TOP = 128;
    private static final int BROKER_WIDTH = 114;
    private static final int BROKER_BOTTOM = 256;
    private static final int ROW = 4;                      // records; a broker's card has two rows
    private static final int PITCH = 26;

    private record Point(int x, int y) {}

    /** A curve with two control points. */
    private record Line(Point start, Point first, Point second, Point end) {
        Point middle() {
            return new Point((start.x + 3 * first.x + 3 * second.x + end.x) / 8,
                (start.y + 3 * first.y + 3 * second.y + end.y) / 8);
        }
    }

    private final ClusterScene now;
    private final ClusterScene before;
    private final int first;                               // the offset in the first place of each log
    private final Markup svg = new Markup();

    ClusterPicture(ClusterScene now, ClusterScene before) {
        this.now = now;
        this.before = before;
        var longest = now.nodes().stream().mapToInt(node -> node.log().size()).max().orElse(0);
        this.first = Math.max(0, (longest - 1) / ROW - 1) * ROW;
    }

    String svg() {
        svg.scene(timerTop() + 24, String.join(". ", now.facts()));
        Move.LINKS.stream().filter(link -> link.first() != PRODUCER || link.second() == producerTarget()
            || now.network().cuts().contains(link)).forEach(this::link);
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
        now.marks().messages().forEach(this::message);
        return svg.raw("</svg>").toString();
    }

    // ---- the network ----

    private int producerTarget() {
        var attempt = now.writes().attempt();
        return attempt.broker() != NONE ? attempt.broker() : now.writes().leader();
    }

    private static Line line(Link link) {
        var to = left(link.second()) + BROKER_WIDTH / 2;
        if (link.first() < 0) {
            var from = link.first() == PRODUCER ? 20 + 34 * link.second() : 204 + 34 * link.second();
            var end = to + (link.first() == PRODUCER ? -14 : 14);
            var between = (CLIENT_HEIGHT + BROKER_TOP) / 2;
            return new Line(new Point(from, CLIENT_HEIGHT), new Point(from, between + 8), new Point(end, between - 8),
                new Point(end, BROKER_TOP));
        }
        var isFar = link.second() - link.first() > 1;
        var from = left(link.first()) + BROKER_WIDTH / 2 + (isFar ? -20 : 20);
        var end = to + (isFar ? 20 : -20);
        var depth = BROKER_BOTTOM + (isFar ? 62 : 26);
        return new Line(new Point(from, BROKER_BOTTOM), new Point(from, depth), new Point(end, depth),
            new Point(end, BROKER_BOTTOM));
    }

    private void link(Link link) {
        var line = line(link);
        var isCut = now.network().cuts().contains(link);
        var isIdle = now.node(link.second()).isDown() || link.first() > 0 && now.node(link.first()).isDown();
        svg.part("link " + link.first() + " " + link.second(), "link" + when(isCut, "broken") + when(isIdle, "idle"), 0, 0);
        svg.add("><path d='M%d %dC%d %d %d %d %d %d'/>", line.start.x, line.start.y, line.first.x, line.first.y, line.second.x,
            line.second.y, line.end.x, line.end.y);
        if (isCut) {
            svg.add("<circle cx='%d' cy='%d' r='9'/><path class='cross' d='M%d %dl10 10m0-10l-10 10'/>",
                line.middle().x, line.middle().y, line.middle().x - 5, line.middle().y - 5);
        }
        svg.raw("</g>");
    }

    private void message(Label message) {
        var link = Link.between(message.from(), message.to());
        var line = line(link);
        var start = message.from() == link.first() ? line.start : line.end;
        var isLost = message.isLost();
        var text = (isLost ? "lost: " : "") + message.text();
        var width = 7 * text.length() + 20;
        svg.part("message " + message.from() + " " + message.to() + " " + text, "message" + when(isLost, "wrong"),
            Math.max(width / 2, line.middle().x), line.middle().y);
        svg.add(" data-from='%d %d'><rect x='%d' y='-11' width='%d' height='22' rx='11'/>", start.x, start.y, -width / 2, width)
            .add("<text class='middle' y='4.5'>%s</text></g>", text);
    }

    // ---- the brokers ----

    private void broker(Node node) {
        var role = now.role(node.id());
        var height = BROKER_BOTTOM - BROKER_TOP;
        svg.part("node " + node.id(), "node " + (node.isDown() ? "killed" : role.replace(' ', '-')), left(node.id()), BROKER_TOP);
        svg.raw(">");
        if (!role.equals(before.role(node.id())) && !before.role(node.id()).isEmpty()) {
            svg.add("<rect class='halo' x='-3' y='-3' width='%d' height='%d' rx='12'/>", BROKER_WIDTH + 6, height + 6);
        }
        svg.add("<rect class='card' width='%d' height='%d' rx='9'/>", BROKER_WIDTH, height)
            .add("<text class='name' x='8' y='21'>broker %d</text><text class='role' x='8' y='39'>%s</text>", node.id(), role);
        for (int place = 0; place < 2 * ROW && now.hasReplica(node.id()); place++) {
            svg.add("<rect class='slot' x='%d' y='%d' width='24' height='24' rx='5'/>",
                6 + place % ROW * PITCH, 47 + place / ROW * PITCH);
        }
        if (first > 0 && now.hasReplica(node.id())) {
            svg.add("<text class='soft end' x='108' y='21'>+%d</text>", Math.min(first, node.log().size()));
        }
        svg.raw("</g>");
    }

    private void log(Node node) {
        var old = before.node(node.id()).log();
        for (var entry : node.log().subList(Math.min(first, node.log().size()), node.log().size())) {
            var looks = entry.offset() >= node.certain() ? "void" : "epoch-" + entry.epoch() % 4
                + when(entry.offset() < node.highWatermark(), "committed") + when(node.isDown(), "faded");
            var leader = now.leadership().leader();
            var source = node.leadsEpoch() != NONE || leader == NONE ? new Point(76, 54) : place(leader, entry.offset());
            record(node.id() + " has " + entry + " at " + entry.offset(), "entry " + looks, entry.value(),
                place(node.id(), entry.offset()), source, !old.contains(entry));
        }
        old.stream().skip(Math.max(first, node.log().size())).filter(entry -> entry.offset() < first + 2 * ROW).forEach(entry ->
            record(node.id() + " has " + entry + " at " + entry.offset(), "entry removed struck", entry.value(),
                place(node.id(), entry.offset()), place(node.id(), entry.offset()), false));
    }

    private void controller() {
        if (now.controller() != NONE) {
            svg.part("controller", "badge", left(now.controller()) + 6, BROKER_TOP + 102);
            svg.raw("><rect width='102' height='20' rx='10'/><text class='middle' x='51' y='14.5'>controller</text></g>");
        }
        if (now.marks().words() > 2) {
            var leadership = now.leadership();
            svg.add("<text class='%s' x='2' y='324'>in sync: %s</text>",
                leadership.isr().equals(before.leadership().isr()) ? "soft" : "news",
                leadership.isr().isEmpty() ? "nobody" : Words.listed(leadership.isr()));
            var missing = now.controller() == NONE ? leadership.leader() == NONE ? "no controller, no leader" : "no controller"
                : leadership.leader() == NONE ? "no leader" : "";
            svg.add("<text class='%s end' x='358' y='324'>%s</text>", missing.isEmpty() ? "soft" : "alarm",
                missing.isEmpty() ? "leader epoch " + leadership.epoch() : missing);
        }
    }

    private void timer(Timer timer) {
        svg.add("<g class='countdown' transform='translate(2 %d)'>", timerTop())       // no part: its text must not fade in
            .add("<rect class='slot' width='356' height='22' rx='6'/><rect class='rest' width='%d' height='22' rx='6'/>",
                356 * timer.leftMs() / timer.totalMs())
            .add("<text x='8' y='15.5'>%s</text></g>", timer.toString());
    }

    private void obstacle(String text) {
        svg.add("<text class='alarm middle' x='180' y='%d'>%s</text>", timerTop() + 15, text);
    }

    /** Returns where the timer is. The first challenge has no line with the in-sync replicas above it. */
    private int timerTop() {
        return now.marks().words() > 2 ? 332 : 312;
    }

    // ---- the clients ----

    private void producer() {
        var writes = now.writes();
        var done = writes.acknowledged().size();
        var status = writes.records() == 0 ? "writes records"
            : !writes.isWaiting() ? "told: " + Readings.letter(done - 1) + " is stored"
            : switch (writes.attempt().failure()) {
                case "" -> "no response to " + writes.current() + " yet";
                case Attempt.NO_CONNECTION, Attempt.NO_RESPONSE -> writes.attempt().failure();
                case "NOT_ENOUGH_REPLICAS", "NOT_ENOUGH_REPLICAS_AFTER_APPEND" -> "told: too few in sync";
                case "REQUEST_TIMED_OUT" -> "told: timed out";
                case "NOT_LEADER_OR_FOLLOWER" -> "told: not the leader";
                default -> "told: error";
            };
        client("producer", 2, status);
        if (writes.waitedMs() >= 1_000) {
            var seconds = writes.waitedMs() / 1_000;
            svg.add("<text class='alarm end' x='168' y='22'>%s%d s</text>", seconds < 100 ? "waits " : "", seconds);
        }
        var shown = last(writes.records(), number -> now.lost().contains(Readings.letter(number)) || number == done);
        for (int number : shown) {
            var letter = Readings.letter(number);
            var place = new Point(10 + shown.indexOf(number) * PITCH, 30);
            var looks = number >= done ? "entry void" : "promised" + when(now.lost().contains(letter), "lost struck");
            record("sent " + letter, looks, letter, place, place, number < done && !before.isAcknowledged(letter));
        }
    }

    private void consumer() {
        var reads = now.reads();
        client("consumer", 184, reads.broker() == NONE ? "looks for the leader" : reads.seen().isEmpty() ? "reads records"
            : "has read " + reads.seen().get(reads.seen().size() - 1).value());
        var shown = last(reads.seen().size(), number -> now.lost().contains(reads.seen().get(number).value()));
        for (int number : shown) {
            var entry = reads.seen().get(number);
            var place = new Point(192 + shown.indexOf(number) * PITCH, 30);
            var looks = now.lost().contains(entry.value()) ? "promised lost struck" : reads.isRepeated(entry) ? "entry wrong"
                : "entry committed epoch-" + entry.epoch() % 4;
            record("read " + number, looks, entry.value(), place,
                reads.broker() == NONE ? place : place(reads.broker(), entry.offset()), !before.reads().seen().contains(entry));
        }
    }

    /** Returns the numbers of the records that fit into a client's card: the important ones, and otherwise the last. */
    private static List<Integer> last(int records, Predicate<Integer> isImportant) {
        return IntStream.range(0, records).boxed()
            .sorted(Comparator.comparingInt(number -> -number - (isImportant.test(number) ? records : 0)))
            .limit(CHIPS).sorted().toList();
    }

    private void client(String name, int x, String status) {
        svg.part(name, "node", x, 0);
        svg.add("><rect class='card' y='1' width='%d' height='%d' rx='9'/>", CLIENT_WIDTH, CLIENT_HEIGHT - 1)
            .add("<text class='name' x='8' y='22'>%s</text><text class='role' x='8' y='70'>%s</text>", name, status);
        for (int place = 0; place < CHIPS; place++) {
            svg.add("<rect class='slot' x='%d' y='30' width='24' height='24' rx='5'/>", 8 + place * PITCH);
        }
        svg.raw("</g>");
    }

    // ---- parts ----

    private void record(String key, String classes, String value, Point place, Point source, boolean isNew) {
        svg.part(key, classes, place.x, place.y).add(" data-from='%d %d'>", source.x, source.y)
            .raw(isNew ? "<rect class='halo' x='-3' y='-3' width='30' height='30' rx='7'/>" : "")
            .add("<rect class='cell' width='24' height='24' rx='5'/><text class='value middle' x='12' y='17'>%s</text>", value)
            .raw(classes.endsWith("struck") ? "<path d='M3 21L21 3'/></g>" : "</g>");
    }

    private Point place(int broker, int offset) {
        var place = Math.max(0, offset - first);
        return new Point(left(broker) + 6 + place % ROW * PITCH, BROKER_TOP + 47 + place / ROW * PITCH);
    }

    private static int left(int broker) {
        return 2 + (broker - 1) * 121;
    }

    private static String when(boolean applies, String word) {
        return applies ? " " + word : "";
    }
}
