package brokerfromscratch.testkit.controller;

import brokerfromscratch.recording.Logs;
import brokerfromscratch.recording.Logs.Actor;
import brokerfromscratch.recording.Logs.Entry;
import brokerfromscratch.recording.Logs.Node;
import brokerfromscratch.recording.Logs.Promised;
import brokerfromscratch.recording.Logs.Role;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import minibroker.controller.BrokerRegistration;
import minibroker.controller.BrokerSessions;
import minibroker.controller.Controller;
import minibroker.controller.LeaderElection;
import minibroker.metadata.MetadataImage;
import minibroker.metadata.MetadataRecord;
import minibroker.metadata.MetadataRecord.BrokerRegistrationChangeRecord;
import minibroker.metadata.MetadataRecord.PartitionRecord;
import minibroker.metadata.MetadataRecord.RegisterBrokerRecord;
import minibroker.metadata.MetadataRecord.TopicRecord;
import org.apache.kafka.common.Uuid;

/**
 * Three brokers with one partition, and a controller on a fourth machine. The classes of layer 15 make all decisions. Logs are
 * lists, and time passes only in {@link #seconds}.
 */
public final class ClusterByHand {
    private static final List<Integer> BROKERS = List.of(1, 2, 3);
    private static final int CONTROLLER = 4;
    private static final int TIMEOUT_MS = 9_000;
    private static final Uuid TOPIC = new Uuid(15, 15);

    private final boolean isNaive;
    private final Map<Integer, List<Entry>> logs = new TreeMap<>();
    private final Map<Integer, Long> pausedForMs = new TreeMap<>();
    private final List<Entry> acknowledged = new ArrayList<>();
    private MetadataImage image = MetadataImage.EMPTY;

    private record Silence(Map<Integer, Long> pausedForMs) implements Controller.Quorum {
        @Override
        public boolean isController() {
            return true;
        }

        @Override
        public long silentMs(int brokerId) {
            return pausedForMs.getOrDefault(brokerId, 0L);
        }

        @Override
        public boolean isConnected(int brokerId) {
            return true;
        }
    }

    /** @param isNaive true for a controller that elects any available replica, and uses none of the learner's classes */
    public ClusterByHand(boolean isNaive) {
        this.isNaive = isNaive;
        for (int id : BROKERS) {
            logs.put(id, new ArrayList<>());
            image = image.with(new RegisterBrokerRecord(id, 0, Map.of(), null));
        }
        commit(List.of(new TopicRecord("readings", TOPIC), new PartitionRecord(TOPIC, 0, BROKERS, BROKERS, 1, 0, 0)));
    }

    /** Sends a reading with {@code acks=all}. Returns false, and stores nothing, unless all in-sync replicas can store it. */
    public boolean send(String reading) {
        var isStored = isRunning(partition().leader()) && partition().isr().stream().allMatch(this::isRunning);
        if (isStored) {
            var log = logs.get(partition().leader());
            var entry = new Entry(log.size(), reading, partition().leaderEpoch());
            log.add(entry);
            partition().isr().forEach(this::copyLog);
            acknowledged.add(entry);
        }
        return isStored;
    }

    /** Lets a broker copy the leader's log and join the in-sync replicas. Returns false unless both are running. */
    public boolean copy(int broker) {
        var canCopy = isRunning(known(broker)) && isRunning(partition().leader());
        if (canCopy) {
            copyLog(broker);
            var isr = BROKERS.stream().filter(id -> id == broker || partition().isr().contains(id)).toList();
            image = image.with(partition().withIsr(isr));
        }
        return canCopy;
    }

    private void copyLog(int broker) {
        logs.put(broker, new ArrayList<>(logs.get(partition().leader())));
    }

    /** Lets a broker be silent. Its connections stay open. */
    public void pause(int broker) {
        pausedForMs.putIfAbsent(known(broker), 0L);
    }

    /** Lets a broker continue. If it was fenced, it registers again. */
    public void resume(int broker) {
        pausedForMs.remove(known(broker));
        if (!image.isAvailable(broker)) {
            var epoch = image.broker(broker).orElseThrow().epoch();
            commit(isNaive ? naively(List.of(new RegisterBrokerRecord(broker, epoch + 1, Map.of(), null)))
                    : new BrokerRegistration(broker, image, topic -> false).join(Map.of(), null));
        }
    }

    /**
     * Cuts the power of a broker, and restarts it so quickly that the controller notices no silence. The broker loses its
     * last reading, which was not on its disk yet.
     */
    public void reboot(int broker) {
        var log = logs.get(known(broker));
        if (!log.isEmpty()) {
            log.remove(log.size() - 1);
        }
        if (!isNaive) {
            commit(new BrokerRegistration(broker, image, topic -> false).leave());
        }
        resume(broker);
    }

    /** Lets time pass, and then the controller decide. */
    public void seconds(int seconds) {
        pausedForMs.replaceAll((id, ms) -> ms + 1_000L * Math.max(0, seconds));
        var silence = new Silence(pausedForMs);
        var expired = isNaive ? BROKERS.stream().filter(id -> silence.silentMs(id) > TIMEOUT_MS).toList()
                : new BrokerSessions(silence, CONTROLLER, TIMEOUT_MS).expired(image);
        var fenced = expired.stream()
                .map(id -> new BrokerRegistrationChangeRecord(id, image.broker(id).orElseThrow().epoch(), true)).toList();
        commit(isNaive ? naively(fenced) : LeaderElection.after(fenced, image, topic -> false));
    }

    /** Commits changes of brokers, and returns the change of the partition that the naive controller makes then. */
    private List<PartitionRecord> naively(List<? extends MetadataRecord> changes) {
        commit(changes);
        var now = partition();
        var leader = naiveLeader(now);
        var isr = BROKERS.stream().filter(id -> id == leader || now.isr().contains(id) && image.isAvailable(id)).toList();
        return List.of(leader == now.leader() ? now.withIsr(isr) : now.withLeader(leader, isr));
    }

    private int naiveLeader(PartitionRecord now) {
        // tag::naive[]
        if (image.isAvailable(now.leader())) {
            return now.leader();
        }
        return now.replicas().stream().filter(image::isAvailable)
                .findFirst().orElse(LeaderElection.NOBODY);
        // end::naive[]
    }

    private void commit(List<? extends MetadataRecord> records) {
        records.forEach(record -> image = image.with(record));
    }

    private PartitionRecord partition() {
        return image.topic(TOPIC).orElseThrow().partitions().get(0);
    }

    private boolean isRunning(int broker) {
        return BROKERS.contains(broker) && !pausedForMs.containsKey(broker);
    }

    private static int known(int broker) {
        if (!BROKERS.contains(broker)) {
            throw new IllegalArgumentException("the brokers are 1, 2 and 3");
        }
        return broker;
    }

    /** Returns the acknowledged readings that the leader does not have. */
    public List<String> lost() {
        return acknowledged.stream().filter(this::isLost).map(Entry::value).toList();
    }

    private boolean isLost(Entry entry) {
        return !logs.getOrDefault(partition().leader(), acknowledged).contains(entry);
    }

    /** Returns the controller and the brokers as a picture. */
    public Logs scene() {
        return new Logs("broker", BROKERS.stream().map(this::node).toList(), List.of(), "acknowledged",
                acknowledged.stream().map(entry -> new Promised(entry, isLost(entry))).toList()).with(controller());
    }

    private Actor controller() {
        var silent = pausedForMs.entrySet().stream().map(each -> each.getKey() + " for " + each.getValue() / 1_000 + " s");
        var leader = Stream.of(partition().leader()).filter(BROKERS::contains);
        return new Actor("controller",
                "leader: " + listed(leader) + ", in sync: " + listed(partition().isr().stream()),
                "silent: " + listed(silent),
                "fences after " + TIMEOUT_MS / 1_000 + " s, elects the first " + (isNaive ? "available" : "in sync"));
    }

    private static String listed(Stream<?> items) {
        return items.map(String::valueOf).reduce((first, second) -> first + ", " + second).orElse("nobody");
    }

    private Node node(int id) {
        var role = !image.isAvailable(id) ? Role.FENCED : id == partition().leader() ? Role.LEADER
                : partition().isr().contains(id) ? Role.IN_SYNC : Role.OUT_OF_SYNC;
        return new Node(id, role, partition().leaderEpoch(), isRunning(id) ? "" : "silent", List.copyOf(logs.get(id)),
                Logs.NO_MARK);
    }

    /** Returns the partition and the three logs in one line. */
    @Override
    public String toString() {
        var now = partition();
        var brokers = BROKERS.stream().map(id -> "%d: %-11s".formatted(id,
                logs.get(id).stream().map(Entry::value).toList()
                        + (!image.isAvailable(id) ? " fenced" : isRunning(id) ? "" : " silent")));
        return "%-9s epoch %d  isr %-9s  %s".formatted(now.leader() < 0 ? "no leader" : "leader " + now.leader(),
                now.leaderEpoch(), now.isr(), brokers.collect(Collectors.joining(" "))).strip();
    }
}
