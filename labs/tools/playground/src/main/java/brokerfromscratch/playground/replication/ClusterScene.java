package brokerfromscratch.playground.replication;

import static brokerfromscratch.playground.replication.NodeIds.BROKERS;
import static brokerfromscratch.playground.replication.NodeIds.NONE;

import brokerfromscratch.playground.game.BoardScene;
import brokerfromscratch.playground.game.Words;
import brokerfromscratch.playground.replication.ClusterSetup.Option;
import brokerfromscratch.recording.Logs.Entry;
import brokerfromscratch.recording.Scene;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * The playground at one moment.
 *
 * @param nodes      the brokers 1, 2 and 3
 * @param controller a broker, or {@link NodeIds#NONE}
 * @param lost       the records that were acknowledged or read, and that the {@link LossDetector} does not find any more
 */
record ClusterScene(ClusterSetup setup, List<Node> nodes, Leadership leadership, int controller, Writes writes, Reads reads,
        Network network, List<String> lost, Overlay overlay) implements BoardScene {
    enum State { RUNNING, STARTING, PAUSED, KILLED, WITHOUT_POWER }

    /**
     * A broker, as it sees itself.
     *
     * @param leadsEpoch the epoch in which it acts as the leader, or {@link NodeIds#NONE}
     * @param log        what it had when it last served requests
     * @param kept       what is in its files now, which can differ while it is down or starting
     */
    record Node(int id, State state, int leadsEpoch, boolean isFenced, List<Entry> log, int highWatermark, List<Entry> kept) {
        boolean isDown() {
            return state == State.KILLED || state == State.WITHOUT_POWER;
        }

        boolean has(String letter) {
            return kept().stream().anyMatch(entry -> entry.value().equals(letter));
        }

        boolean isSilent() {
            return isDown() || state == State.PAUSED;
        }
    }

    /** What the controller has last decided about the partition. */
    record Leadership(int leader, int epoch, List<Integer> isr, List<Integer> eligible, List<Integer> lastKnown) {
        boolean isCandidate(int id) {
            return isr.contains(id) || eligible.contains(id) || lastKnown.contains(id);
        }

        String isrInWords() {
            return isr.isEmpty() ? "nobody" : Words.listed(isr);
        }
    }

    record Acknowledged(String value, int offset, int broker, int attempts) {}

    /** The producer's latest request. Its {@code failure} is empty while it waits, and otherwise the name of an error. */
    record Attempt(int broker, int number, String failure) {
        static final Attempt NONE = new Attempt(NodeIds.NONE, 0, "");
        static final String NO_CONNECTION = "no connection";
        static final String NO_RESPONSE = "no response";
    }

    /** The producer. {@code leader} is the broker to which it would send a record now. */
    record Writes(int records, List<Acknowledged> acknowledged, Attempt attempt, int leader, int waitedMs) {
        boolean isWaiting() {
            return acknowledged.size() < records;
        }

        /** Returns the broker of the current request, or else that of the next one. */
        int broker() {
            return attempt.broker() == NONE ? leader : attempt.broker();
        }

        /** Returns the record that is being sent. */
        String current() {
            return Readings.letter(acknowledged.size());
        }
    }

    /** The consumer, and the broker from which it fetches. */
    record Reads(List<Entry> seen, int broker) {
        boolean isRepeated(Entry entry) {
            return seen.stream().anyMatch(other -> other.value().equals(entry.value()) && other.offset() < entry.offset());
        }
    }

    /**
     * @param planned  the kinds of messages of which the next one is lost
     * @param messages those on their way, the oldest first; some may wait at a cut
     * @param sent     since the last scene, including the lost ones
     * @param losses   since the last scene
     */
    record Network(List<Link> cuts, List<Action> planned, List<Message> messages, List<Message> sent, List<Message> losses) {
        /** Returns the oldest message in each direction. */
        List<Message> shown() {
            return messages.stream().filter(each -> first(each.from(), each.to()).orElseThrow() == each).toList();
        }

        Optional<Message> first(int from, int to) {
            return messages.stream().filter(each -> each.from() == from && each.to() == to).findFirst();
        }

        boolean stops(Message message) {
            return cuts.contains(message.link());
        }
    }

    record Timer(String purpose, int leftMs, int totalMs) {
        @Override
        public String toString() {
            return purpose + (leftMs == 0 ? " now" : " in " + (leftMs + 999) / 1000 + " s");
        }
    }

    /** How much the picture shows. Each level includes those before it, so a guide can introduce one idea at a time. */
    enum Detail { NAMES, ROLES, CONTROLLER, EVERYTHING }

    /** What the board adds to the state of the cluster for the picture. */
    record Overlay(Optional<Timer> timer, Detail detail) {
        static final Overlay NONE = new Overlay(Optional.empty(), Detail.EVERYTHING);
    }

    boolean shows(Detail detail) {
        return overlay.detail().compareTo(detail) >= 0;
    }

    ClusterScene with(Overlay added) {
        return new ClusterScene(setup, nodes, leadership, controller, writes, reads, network, lost, added);
    }

    Node node(int id) {
        return nodes.get(id - 1);
    }

    List<Integer> brokers(Predicate<Node> which) {
        return nodes.stream().filter(which).map(Node::id).toList();
    }

    List<Integer> holders(String letter) {
        return brokers(node -> node.has(letter));
    }

    /** Returns true if the controller's choice runs, and knows that it leads. */
    boolean hasLeader() {
        var id = leadership.leader();
        return id != NONE && !node(id).isSilent() && node(id).leadsEpoch() != NONE;
    }

    /** Returns true if any two brokers can talk. */
    boolean hasMajority() {
        return BROKERS.stream().anyMatch(this::hasPartner);
    }

    boolean hasPartner(int id) {
        return BROKERS.stream().anyMatch(other -> other != id && canTalk(id, other));
    }

    /** Returns the fenced brokers that a partition without a leader waits for. */
    List<Integer> awaited() {
        return brokers(node -> leadership.leader() == NONE && leadership.isCandidate(node.id()) && node.isFenced());
    }

    boolean hasReplica(int id) {
        return id <= setup.number(Option.REPLICAS);
    }

    /** Returns true if both brokers run, and the link between them works. */
    boolean canTalk(int one, int other) {
        return !node(one).isSilent() && !node(other).isSilent() && !network.cuts().contains(Link.between(one, other));
    }

    /** Returns true if {@code caller} can find out without a timeout that a broker is dead: its machine refuses connections. */
    boolean refuses(int id, int caller) {
        return node(id).state() == State.KILLED && !network.cuts().contains(Link.between(id, caller));
    }

    /** Returns true if a broker still acts as the leader, although the controller has taken that from it. */
    boolean isOldLeader(int id) {
        return node(id).leadsEpoch() != NONE && node(id).leadsEpoch() < leadership.epoch() && leadership.leader() != id;
    }

    boolean isAcknowledged(String value) {
        return writes.acknowledged().stream().anyMatch(each -> each.value().equals(value));
    }

    boolean wasRead(String value) {
        return reads.seen().stream().anyMatch(each -> each.value().equals(value));
    }

    /** Returns what the cluster waits for if it has no controller or no leader. */
    Optional<String> obstacle() {
        if (controller == NONE) {
            return hasMajority() ? Optional.empty() : Optional.of("An election needs two brokers that can talk");
        }
        return awaited().isEmpty() ? Optional.empty() : Optional.of("The controller waits for " + Words.brokers(awaited()));
    }

    /** Returns the word for what a broker is: its fault, or else its role. */
    String role(int id) {
        return switch (node(id).state()) {
            case KILLED -> "killed";
            case WITHOUT_POWER -> "no power";
            case PAUSED -> "paused";
            case STARTING -> "starting";
            case RUNNING -> shows(Detail.ROLES) ? roleInPartition(id) : "";
        };
    }

    private String roleInPartition(int id) {
        if (isOldLeader(id)) {
            return "old leader";
        }
        if (leadership.leader() == id) {
            return "leader";
        }
        if (node(id).isFenced()) {
            return "fenced";
        }
        if (!hasReplica(id)) {
            return "no replica";
        }
        return leadership.isr().contains(id) ? "follower" : "not in sync";
    }

    @Override
    public List<String> facts() {
        var facts = new ArrayList<String>();
        for (var node : nodes) {
            facts.add("Broker " + node.id() + (role(node.id()).isEmpty() ? "" : ", " + role(node.id()) + ",") + " has "
                + Readings.listed(node.kept()));
            if (shows(Detail.ROLES) && hasReplica(node.id()) && node.state() == State.RUNNING) {
                facts.add("Its high watermark is " + node.highWatermark());
            }
        }
        if (shows(Detail.CONTROLLER)) {
            facts.add(controller == NONE ? "There is no controller" : "Broker " + controller + " is the controller");
            facts.add("In sync: " + leadership.isrInWords());
            obstacle().ifPresent(facts::add);
        }
        network.cuts().forEach(link -> facts.add(Words.capital(link.inWords()) + " is cut"));
        network.shown().forEach(each -> facts.add((network.stops(each) ? "At the cut: " : "On its way: ") + each.plain()));
        facts.add("Acknowledged: " + Words.listed(writes.acknowledged().stream().map(Acknowledged::value).toList()));
        if (writes.isWaiting()) {
            facts.add("The producer waits for " + writes.current());
        }
        facts.add("The consumer has read " + Readings.listed(reads.seen()));
        if (!lost.isEmpty()) {
            facts.add("Lost: " + Words.listed(lost));
        }
        overlay.timer().ifPresent(timer -> facts.add(timer.toString()));
        return facts;
    }

    @Override
    public boolean isBroken() {
        return !lost.isEmpty();
    }

    @Override
    public String svg(Scene before) {
        return new ClusterPicture(this, (ClusterScene) before, new NarrowLayout(shows(Detail.EVERYTHING))).svg();
    }

    @Override
    public String wideSvg(Scene before) {
        return new ClusterPicture(this, (ClusterScene) before, new WideLayout()).svg();
    }
}
