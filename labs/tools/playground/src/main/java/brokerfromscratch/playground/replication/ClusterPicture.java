package brokerfromscratch.playground.replication;

import static brokerfromscratch.playground.game.Canvas.when;
import static brokerfromscratch.playground.replication.NodeIds.CONSUMER;
import static brokerfromscratch.playground.replication.NodeIds.NONE;
import static brokerfromscratch.playground.replication.NodeIds.PRODUCER;

import brokerfromscratch.playground.game.Canvas;
import brokerfromscratch.playground.replication.ClusterScene.Attempt;
import brokerfromscratch.playground.replication.ClusterScene.Detail;
import brokerfromscratch.playground.replication.ClusterScene.Node;
import brokerfromscratch.playground.replication.ClusterScene.Reads;
import brokerfromscratch.playground.replication.ClusterScene.State;
import brokerfromscratch.playground.replication.ClusterScene.Writes;
import brokerfromscratch.playground.replication.Message.Type;
import brokerfromscratch.recording.LogRows;
import brokerfromscratch.recording.LogRows.Caption;
import brokerfromscratch.recording.Logs.Entry;
import brokerfromscratch.recording.Markup;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Decides what the picture of a {@link ClusterScene} shows, and with which classes of {@code scene.css}. The places are in
 * {@link ClusterLayout}, and the markup is in {@link ClusterShapes}. What differs from the scene before is highlighted.
 */
final class ClusterPicture {
    private static final String LOST_LOOKS = "promised lost struck";
    private static final int EPOCH_COLOURS = 4;

    private final ClusterScene now;
    private final ClusterScene before;
    private final ClusterLayout layout;
    private final Canvas canvas = new Canvas(new Markup());
    private final ClusterShapes shapes;
    private final LogRows rows;

    ClusterPicture(ClusterScene now, ClusterScene before, ClusterLayout layout) {
        this.now = now;
        this.before = before;
        this.layout = layout;
        this.shapes = new ClusterShapes(canvas, layout);
        var longestLog = now.nodes().stream().mapToInt(node -> Math.max(node.log().size(), node.kept().size())).max().orElse(0);
        this.rows = layout.rows(canvas.svg(), longestLog);
    }

    String svg() {
        return canvas.picture(layout.width(), layout.height(), now.facts(), () -> {
            rows.offsets();
            drawLinks();
            now.nodes().forEach(this::drawBroker);
            drawProducer();
            drawConsumer();
            now.nodes().forEach(this::drawLog);
            if (now.shows(Detail.CONTROLLER)) {
                drawController();
            }
            drawMessages();
        });
    }

    // ---- the network ----

    private void drawLinks() {
        Link.CUTTABLE.forEach(this::drawLink);
        if (now.reads().broker() != NONE) {
            drawLink(new Link(CONSUMER, now.reads().broker()));
        }
    }

    private void drawLink(Link link) {
        var network = now.network();
        var isCut = network.cuts().contains(link);
        var hasMessage = countOn(link, network.messages()) + countOn(link, network.losses()) > 0;
        shapes.link(link, "link" + when(isCut, "broken") + when(isIdle(link), "idle"), isCut, !isCut && !hasMessage);
    }

    private boolean isIdle(Link link) {
        if (now.node(link.second()).isDown()) {
            return true;
        }
        return switch (link.first()) {
            case PRODUCER -> link.second() != now.writes().broker();
            case CONSUMER -> false;
            default -> now.node(link.first()).isDown();
        };
    }

    private void drawMessages() {
        var network = now.network();
        var shown = new ArrayList<>(network.shown());
        shown.removeAll(network.losses());
        shown.stream().filter(message -> !network.stops(message)).forEach(shapes::way);
        shown.addAll(network.losses());
        for (var message : shown) {
            var above = countOn(message.link(), shown.subList(0, shown.indexOf(message)));
            shapes.message(message, looksOf(message), above, network.losses().contains(message));
        }
    }

    private static int countOn(Link link, List<Message> messages) {
        return (int) messages.stream().filter(message -> message.link().equals(link)).count();
    }

    private String looksOf(Message message) {
        var type = message.type();
        if (type == Type.ERROR || now.network().losses().contains(message)) {
            return "message travels wrong";
        }
        if (now.network().stops(message)) {
            return "message travels held";
        }
        return "message travels" + when(type == Type.ACKNOWLEDGEMENT, "good") + when(type == Type.FETCH, "minor");
    }

    /** Returns the link on which the picture before showed a record for this machine. */
    private Optional<Link> linkOfArrival(int receiver) {
        return before.network().shown().stream().filter(each -> each.to() == receiver && each.type() != Type.FETCH)
            .findFirst().map(Message::link);
    }

    // ---- the brokers ----

    private void drawBroker(Node node) {
        var id = node.id();
        var role = now.role(id);
        var looks = "row " + (node.isDown() ? "killed" : role.replace(' ', '-')) + when(!now.hasReplica(id), "without-log");
        var hasNewRole = !role.equals(before.role(id)) && !before.role(id).isEmpty();
        rows.card(id, looks, new Caption("broker " + id, role, ""), hasNewRole);
    }

    private void drawLog(Node node) {
        var id = node.id();
        var old = before.node(id);
        var source = layout.recordOn(linkOfArrival(id).orElse(usualLinkOfArrival(id)));
        node.kept().stream().filter(rows::isShown)
            .forEach(entry -> rows.entry(id, entry, looksInLog(entry, node), source.toString(), !old.kept().contains(entry)));
        old.log().stream().skip(node.kept().size()).filter(rows::isShown).forEach(entry -> rows.removed(id, entry));
        var hasHighWatermark = now.hasReplica(id) && !node.isDown() && node.state() != State.STARTING;
        if (hasHighWatermark && now.shows(Detail.ROLES)) {
            rows.highWatermark(id, node.highWatermark(), node.highWatermark() != old.highWatermark());
        }
    }

    private Link usualLinkOfArrival(int broker) {
        var leader = now.leadership().leader();
        var isFollower = leader != NONE && leader != broker;
        return Link.between(isFollower ? leader : PRODUCER, broker);
    }

    private String looksInLog(Entry entry, Node node) {
        return when(entry.offset() < node.highWatermark(), "committed") + when(now.lost().contains(entry.value()), "lost")
            + when(node.isDown(), "faded");
    }

    private void drawController() {
        if (now.controller() != NONE) {
            shapes.controllerBadge(layout.controllerBadge(rows, now.controller()));
        }
        if (now.shows(Detail.EVERYTHING)) {
            var isSame = now.leadership().isr().equals(before.leadership().isr());
            canvas.text(isSame ? "soft" : "news", layout.statusStart(), "in sync: " + now.leadership().isrInWords());
            drawEpochOrVacancies();
        }
        now.overlay().timer().ifPresentOrElse(shapes::timer,
            () -> now.obstacle().ifPresent(words -> canvas.text("alarm middle", layout.obstacle(), words)));
    }

    private void drawEpochOrVacancies() {
        var vacancies = new ArrayList<String>();
        if (now.controller() == NONE) {
            vacancies.add("no controller");
        }
        if (now.leadership().leader() == NONE) {
            vacancies.add("no leader");
        }
        if (vacancies.isEmpty()) {
            canvas.text("soft end", layout.statusEnd(), "leader epoch " + now.leadership().epoch());
        } else {
            canvas.text("alarm end", layout.statusEnd(), String.join(", ", vacancies));
        }
    }

    // ---- the clients ----

    private void drawProducer() {
        var writes = now.writes();
        if (writes.waitedMs() >= 1_000) {
            shapes.client(PRODUCER, "alarm", writes.current() + " has waited " + writes.waitedMs() / 1_000 + " s");
        } else {
            shapes.client(PRODUCER, "role", statusOf(writes));
        }
        var current = writes.acknowledged().size();
        var shown = fitting(writes.records(), number -> number == current || now.lost().contains(Readings.letter(number)));
        for (int number : shown) {
            var letter = Readings.letter(number);
            var place = layout.clientRecord(PRODUCER, shown.indexOf(number));
            var isNew = now.isAcknowledged(letter) && !before.isAcknowledged(letter);
            shapes.clientRecord("sent " + letter, looksOfSent(letter), letter, place, place.centre(), isNew);
        }
    }

    private static String statusOf(Writes writes) {
        if (writes.records() == 0) {
            return "writes records";
        }
        if (!writes.isWaiting()) {
            return "told: " + Readings.letter(writes.records() - 1) + " is stored";
        }
        return switch (writes.attempt().failure()) {
            case "" -> "waits for a response";
            case Attempt.NO_CONNECTION, Attempt.NO_RESPONSE -> writes.attempt().failure();
            case "NOT_ENOUGH_REPLICAS", "NOT_ENOUGH_REPLICAS_AFTER_APPEND" -> "told: too few in sync";
            case "REQUEST_TIMED_OUT" -> "told: timed out";
            case "NOT_LEADER_OR_FOLLOWER" -> "told: not the leader";
            default -> "told: error";
        };
    }

    private String looksOfSent(String letter) {
        if (!now.isAcknowledged(letter)) {
            return "entry void";
        }
        return now.lost().contains(letter) ? LOST_LOOKS : "promised";
    }

    private void drawConsumer() {
        var seen = now.reads().seen();
        shapes.client(CONSUMER, "role", statusOf(now.reads()));
        var shown = fitting(seen.size(), number -> now.lost().contains(seen.get(number).value()));
        for (int number : shown) {
            var entry = seen.get(number);
            var place = layout.clientRecord(CONSUMER, shown.indexOf(number));
            var source = linkOfArrival(CONSUMER).map(link -> layout.wire(link).spot()).orElse(place.centre());
            var isNew = !before.reads().seen().contains(entry);
            shapes.clientRecord("read " + number, looksOfRead(entry), entry.value(), place, source, isNew);
        }
    }

    private static String statusOf(Reads reads) {
        if (reads.broker() == NONE) {
            return "looks for the leader";
        }
        return reads.seen().isEmpty() ? "reads records" : "has read " + reads.seen().get(reads.seen().size() - 1).value();
    }

    private String looksOfRead(Entry entry) {
        if (now.lost().contains(entry.value())) {
            return LOST_LOOKS;
        }
        return now.reads().isRepeated(entry) ? "entry wrong" : "entry committed epoch-" + entry.epoch() % EPOCH_COLOURS;
    }

    /** Returns the numbers of the records that fit into a client's card: the important ones, and otherwise the last. */
    private List<Integer> fitting(int records, Predicate<Integer> isImportant) {
        var newestFirst = IntStream.range(0, records).mapToObj(age -> records - 1 - age).toList();
        return Stream.concat(newestFirst.stream().filter(isImportant), newestFirst.stream().filter(isImportant.negate()))
            .limit(layout.clientSlots().size()).sorted().toList();
    }
}
