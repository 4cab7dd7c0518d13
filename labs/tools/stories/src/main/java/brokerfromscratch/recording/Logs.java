package brokerfromscratch.recording;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;

/**
 * A scene of nodes that copy one log.
 *
 * @param noun     what a node is called, such as "broker"
 * @param nodes    those with the ids 1, 2 and so on
 * @param messages the last one between each two nodes since the step before
 * @param promise  the word for a record that must never be lost, such as "acknowledged"
 * @param promised these records
 * @param columns  how many records of each log the picture shows; if there are more, these are the last ones
 * @param actors   the machines without a copy of the log; the same ones in all scenes of a recording
 */
public record Logs(String noun, List<Node> nodes, List<Message> messages, String promise, List<Promised> promised, int columns,
        List<Actor> actors) implements Scene {
    /** The high watermark of a node that has none. */
    public static final int NO_MARK = -1;

    static final int FEWEST_COLUMNS = 3;
    private static final int MOST_COLUMNS = 8;

    public Logs(String noun, List<Node> nodes, List<Message> messages, String promise, List<Promised> promised) {
        this(noun, nodes, messages, promise, promised, FEWEST_COLUMNS, List.of());
    }

    /**
     * A producer, a consumer or a controller.
     *
     * @param lines what it knows or waits for, in at most 23 letters each; equally many in all scenes, so some may be empty
     */
    public record Actor(String name, List<String> lines) {
        /** The name of the actor from which new records come. */
        public static final String PRODUCER = "producer";

        public Actor(String name, String... lines) {
            this(name, List.of(lines));
        }
    }

    /** What a node is at the moment. A follower that is {@code IN_SYNC} must have all promised records. */
    public enum Role { LEADER, FOLLOWER, IN_SYNC, OUT_OF_SYNC, FENCED, KILLED }

    /**
     * A node and its log.
     *
     * @param epoch     the one that it leads; ignored for other roles
     * @param trouble   such as "cut off" or "silent"; or empty
     * @param notOnDisk how many of its last records are not forced yet
     */
    public record Node(int id, Role role, int epoch, String trouble, List<Entry> log, int highWatermark, int notOnDisk) {
        public Node(int id, Role role, int epoch, String trouble, List<Entry> log, int highWatermark) {
            this(id, role, epoch, trouble, log, highWatermark, 0);
        }
    }

    /** A record of a log. In facts, {@code a1} is the record a of epoch 1. */
    public record Entry(int offset, String value, int epoch) {
        @Override
        public String toString() {
            return value + epoch;
        }
    }

    /** @param isLost true if there is a leader that does not have it */
    public record Promised(Entry entry, boolean isLost) {
        String value() {
            return entry.value();
        }
    }

    public Logs with(Actor... others) {
        return new Logs(noun, nodes, messages, promise, promised, columns, List.of(others));
    }

    @Override
    public List<String> facts() {
        var facts = new ArrayList<String>();
        actors.forEach(actor -> actor.lines().stream().filter(line -> !line.isEmpty())
            .forEach(line -> facts.add(actor.name() + ": " + line)));
        nodes.forEach(node -> factsOf(node).forEach(fact -> facts.add(node.id() + " " + fact)));
        messages.forEach(message -> facts.add(message.toString()));
        facts.add(promise + ": " + listed(promised.stream().map(Promised::value).toList()));
        facts.add("lost: " + listed(promised.stream().filter(Promised::isLost).map(Promised::value).toList()));
        return facts;
    }

    private static List<String> factsOf(Node node) {
        var facts = new ArrayList<String>();
        facts.add(switch (node.role()) {
            case LEADER -> "leads epoch " + node.epoch();
            case FOLLOWER, IN_SYNC, OUT_OF_SYNC -> "follows";
            case FENCED -> "is fenced";
            case KILLED -> "is killed";
        });
        if (node.role() == Role.OUT_OF_SYNC) {
            facts.add("is not in sync");
        }
        if (!node.trouble().isEmpty()) {
            facts.add("is " + node.trouble());
        }
        facts.add("has " + listed(node.log()));
        if (node.highWatermark() != NO_MARK) {
            facts.add("has high watermark " + node.highWatermark());
        }
        return facts;
    }

    private static String listed(List<?> items) {
        return items.isEmpty() ? "nothing" : items.stream().map(String::valueOf).collect(Collectors.joining(" "));
    }

    /** Returns the promised records that a node lacks, although it is in sync or has committed their offsets. */
    List<Entry> missingIn(Node node) {
        return promised.stream().filter(each -> !each.isLost()).map(Promised::entry).filter(entry -> !node.log().contains(entry))
            .filter(entry -> node.role() == Role.IN_SYNC || entry.offset() < node.highWatermark()).toList();
    }

    int longestLog() {
        return nodes.stream().mapToInt(node -> node.log().size()).max().orElse(0);
    }

    @Override
    public boolean isBroken() {
        return promised.stream().anyMatch(Promised::isLost) || nodes.stream().anyMatch(node -> !missingIn(node).isEmpty());
    }

    @Override
    public String changesSince(Scene before) {
        return new LogsChanges((Logs) before, this).inWords();
    }

    @Override
    public Scene among(List<Scene> all) {
        var longest = all.stream().mapToInt(scene -> ((Logs) scene).longestLog()).max().orElse(0);
        return new Logs(noun, nodes, messages, promise, promised, Math.max(FEWEST_COLUMNS, Math.min(longest, MOST_COLUMNS)),
            actors);
    }

    @Override
    public String svg(Scene before) {
        return new LogsPicture(this, (Logs) before).svg();
    }
}
