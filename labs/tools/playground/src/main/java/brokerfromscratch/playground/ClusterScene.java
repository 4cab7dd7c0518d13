package brokerfromscratch.playground;

import brokerfromscratch.playground.Move.Kind;
import brokerfromscratch.playground.Setup.Option;
import brokerfromscratch.recording.Logs.Entry;
import brokerfromscratch.recording.Scene;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * The playground at one moment.
 *
 * @param nodes      the brokers 1, 2 and 3
 * @param controller a broker, or {@link #NONE}
 * @param lost       the records that were acknowledged or read, and that the {@link Auditor} does not find any more
 */
record ClusterScene(Setup setup, List<Node> nodes, Leadership leadership, int controller, Writes writes, Reads reads,
        Network network, List<String> lost, Marks marks) implements Scene {
    /** No broker, or no epoch. */
    static final int NONE = -1;
    static final int PRODUCER = -2;
    static final int CONSUMER = -3;

    enum State { RUNNING, STARTING, PAUSED, KILLED, WITHOUT_POWER }

    /**
     * A broker, as it sees itself.
     *
     * @param leadsEpoch the epoch in which it acts as the leader, or {@link #NONE}
     * @param certain    how many of its records it is sure to have; fewer than all only without power
     */
    record Node(int id, State state, int leadsEpoch, boolean isFenced, List<Entry> log, int highWatermark, int certain) {
        boolean isDown() {
            return state == State.KILLED || state == State.WITHOUT_POWER;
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
    }

    record Acknowledged(String value, int offset, int broker, int attempts) {}

    /** The producer's latest request. Its {@code failure} is empty while it waits, and otherwise the name of an error. */
    record Attempt(int broker, int number, String failure) {
        static final Attempt NONE = new Attempt(ClusterScene.NONE, 0, "");
        static final String NO_CONNECTION = "no connection";
        static final String NO_RESPONSE = "no response";
    }

    /** The producer. {@code leader} is the broker to which it would send a record now. */
    record Writes(int records, List<Acknowledged> acknowledged, Attempt attempt, int leader, int waitedMs) {
        boolean isWaiting() {
            return acknowledged.size() < records;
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

    /** The line between two brokers, or from a client to a broker. The lower number comes first. */
    record Link(int first, int second) {
        static Link between(int one, int other) {
            return new Link(Math.min(one, other), Math.max(one, other));
        }

        static List<Link> toOtherBrokers(int id) {
            return Cluster.IDS.stream().filter(other -> other != id).map(other -> between(id, other)).toList();
        }
    }

    /** A message that did not arrive. */
    record Loss(Kind kind, int from, int to, String value, boolean isCut) {}

    /** {@code planned} are the kinds of messages of which the next one is lost; {@code losses} are since the last scene. */
    record Network(List<Link> cuts, List<Kind> planned, List<Loss> losses) {}

    /** A message as the picture shows it. */
    record Label(int from, int to, String text, boolean isLost) {}

    record Timer(String purpose, int leftMs, int totalMs) {
        @Override
        public String toString() {
            return purpose + (leftMs == 0 ? " now" : " in " + (leftMs + 999) / 1000 + " s");
        }
    }

    /**
     * What a step adds to the picture.
     *
     * @param words 0 for only the names of the machines, 1 with their roles, 2 with the controller, and 3 for everything
     */
    record Marks(List<Label> messages, Optional<Timer> timer, int words) {
        static final Marks NONE = new Marks(List.of(), Optional.empty(), 3);
    }

    ClusterScene with(Marks added) {
        return new ClusterScene(setup, nodes, leadership, controller, writes, reads, network, lost, added);
    }

    Node node(int id) {
        return nodes.get(id - 1);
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
            var hasMajority = Move.LINKS.subList(0, 3).stream().anyMatch(link -> canTalk(link.first(), link.second()));
            return hasMajority ? Optional.empty() : Optional.of("An election needs two brokers that can talk");
        }
        var awaited = Cluster.IDS.stream().filter(id -> leadership.isCandidate(id) && node(id).isFenced()).toList();
        return leadership.leader() != NONE || awaited.isEmpty() ? Optional.empty()
            : Optional.of("The controller waits for " + Words.brokers(awaited));
    }

    /** Returns the word for what a broker is: its fault, or else its role. */
    String role(int id) {
        return switch (node(id).state()) {
            case KILLED -> "killed";
            case WITHOUT_POWER -> "no power";
            case PAUSED -> "paused";
            case STARTING -> "starting";
            case RUNNING -> marks.words() == 0 ? "" : isOldLeader(id) ? "old leader" : leadership.leader() == id ? "leader"
                : node(id).isFenced() ? "fenced" : !hasReplica(id) ? "keeps no copy"
                : leadership.isr().contains(id) ? "follower" : "not in sync";
        };
    }

    @Override
    public List<String> facts() {
        var facts = new ArrayList<String>();
        for (var node : nodes) {
            facts.add("Broker " + node.id() + (role(node.id()).isEmpty() ? "" : ", " + role(node.id()) + ",") + " has "
                + Words.records(node.log()));
        }
        if (marks.words() > 1) {
            facts.add(controller == NONE ? "There is no controller" : "Broker " + controller + " is the controller");
            facts.add("In sync: " + (leadership.isr().isEmpty() ? "nobody" : Words.listed(leadership.isr())));
            obstacle().ifPresent(facts::add);
        }
        network.cuts().forEach(link -> facts.add("The link between " + Words.ends(link) + " is cut"));
        facts.add("Acknowledged: " + Words.listed(writes.acknowledged().stream().map(Acknowledged::value).toList()));
        if (writes.isWaiting()) {
            facts.add("The producer waits for " + writes.current());
        }
        facts.add("The consumer has read " + Words.records(reads.seen()));
        if (!lost.isEmpty()) {
            facts.add("Lost: " + Words.listed(lost));
        }
        marks.timer().ifPresent(timer -> facts.add(timer.toString()));
        return facts;
    }

    @Override
    public boolean isBroken() {
        return !lost.isEmpty();
    }

    @Override
    public String svg(Scene before) {
        return new ClusterPicture(this, (ClusterScene) before).svg();
    }
}
