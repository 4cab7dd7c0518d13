package brokerfromscratch.playground.replication;

import static brokerfromscratch.playground.replication.NodeIds.BROKERS;
import static brokerfromscratch.playground.replication.NodeIds.NONE;
import static brokerfromscratch.playground.replication.NodeIds.PRODUCER;

import brokerfromscratch.playground.game.Words;
import brokerfromscratch.playground.replication.ClusterScene.Node;
import brokerfromscratch.playground.replication.ClusterScene.State;
import brokerfromscratch.playground.replication.Message.Type;
import brokerfromscratch.recording.Logs.Entry;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.TreeSet;

/** What has happened in a game, from which all reasons and verdicts are made. It must see each scene. */
final class GameHistory {
    /** The last heartbeat before a fault may be half a second old. */
    private static final int TOO_LONG_MS = Machine.SESSION_TIMEOUT_MS - 600;

    /** What has happened to one record. */
    static final class Fate {
        ClusterScene answered;                             // when the last response to it left its broker
        ClusterScene read;                                 // when it reached the consumer
        int timesTaken;                                    // by a leader
        boolean wasRejected;                               // because too few brokers were in sync
        final TreeSet<Integer> forgottenBy = new TreeSet<>();      // in a power cut
        final TreeSet<Integer> forcedBy = new TreeSet<>();         // so that it survived their power cut
        final TreeSet<Integer> copiedLateBy = new TreeSet<>();     // from a broker that was dead by then
        final Map<Integer, Integer> senders = new TreeMap<>();     // of the last copy, by its receiver

        /** Returns a sentence about the copies that power cuts have destroyed, or an empty text. */
        String forgottenInWords() {
            return forgottenBy.isEmpty() ? "" : Words.brokers(forgottenBy) + " had it only in memory, and lost power.";
        }
    }

    final List<Move> moves = new ArrayList<>();
    final List<Election> elections = new ArrayList<>();
    final List<Message> losses = new ArrayList<>();
    private final Map<String, Fate> fates = new TreeMap<>();
    private final int[][] talkedAtMs = new int[4][4];      // by the ids of two brokers
    private ClusterScene now;
    private int nowMs;
    private int lastLeader;
    private int longestWaitMs;

    GameHistory(ClusterScene start) {
        now = start;
        lastLeader = start.leadership().leader();
    }

    void see(ClusterScene next, int atMs) {
        var before = now;
        now = next;
        nowMs = atMs;
        longestWaitMs = Math.max(longestWaitMs, now.writes().waitedMs());
        if (now.writes().attempt().failure().equals("NOT_ENOUGH_REPLICAS")) {
            of(now.writes().current()).wasRejected = true;
        }
        losses.addAll(now.network().losses());
        now.nodes().forEach(node -> seeBroker(before.node(node.id()), node));
        now.network().sent().forEach(this::seeMessage);
        for (int i = before.reads().seen().size(); i < now.reads().seen().size(); i++) {
            of(now.reads().seen().get(i).value()).read = now;
        }
        if (now.leadership().leader() != before.leadership().leader() && now.leadership().leader() != NONE) {
            elections.add(new Election(before, now, lastLeader));
            lastLeader = now.leadership().leader();
        }
    }

    private void seeMessage(Message message) {
        if (message.to() == PRODUCER) {
            of(message.letters().get(0)).answered = now;
        } else if (message.type() == Type.COPY) {
            message.letters().forEach(letter -> of(letter).senders.put(message.to(), message.from()));
        }
    }

    private void seeBroker(Node was, Node is) {
        for (int other : BROKERS) {
            if (now.canTalk(is.id(), other)) {
                talkedAtMs[is.id()][other] = nowMs;
            }
        }
        if (is.state() == State.WITHOUT_POWER && was.state() != State.WITHOUT_POWER) {
            was.kept().forEach(entry -> seePowerCut(entry.value(), is));
        }
        without(is.log(), was.log()).forEach(entry -> seeAppend(entry, was, is));
    }

    private void seePowerCut(String letter, Node broker) {
        if (broker.has(letter)) {
            of(letter).forcedBy.add(broker.id());
        } else {
            of(letter).forgottenBy.add(broker.id());
        }
    }

    private void seeAppend(Entry entry, Node was, Node is) {
        var fate = of(entry.value());
        if (isTaken(entry, was, is)) {
            fate.timesTaken++;
            if (now.holders(entry.value()).size() == 1) {  // nothing is left of earlier attempts
                List.of(fate.forgottenBy, fate.forcedBy, fate.copiedLateBy).forEach(TreeSet::clear);
            }
        } else if (now.node(fate.senders.get(is.id())).isDown()) {
            fate.copiedLateBy.add(is.id());
        }
    }

    /** Returns true if a broker's new record has come from the producer, and is not a copy. */
    boolean isTaken(Entry entry, Node was, Node is) {
        return entry.epoch() == was.leadsEpoch() || entry.epoch() == is.leadsEpoch()
            || !of(entry.value()).senders.containsKey(is.id());
    }

    ClusterScene now() {
        return now;
    }

    Fate of(String letter) {
        return fates.computeIfAbsent(letter, any -> new Fate());
    }

    /** Returns true if two brokers have not been able to talk for about a session's timeout. */
    boolean isLongSilence(int one, int other) {
        return nowMs - talkedAtMs[one][other] >= TOO_LONG_MS;
    }

    int lastLeader() {
        return lastLeader;
    }

    int longestWaitMs() {
        return longestWaitMs;
    }

    /** Returns true if the network has lost a copy of this record on its way to this follower. */
    boolean hasLostCopy(String letter, int follower) {
        return losses.stream()
            .anyMatch(each -> each.type() == Type.COPY && each.to() == follower && each.letters().contains(letter));
    }

    boolean hasMade(Action action) {
        return moves.stream().anyMatch(move -> move.action() == action);
    }

    static <T> List<T> without(List<T> all, List<T> others) {
        return all == others ? List.of() : all.stream().filter(each -> !others.contains(each)).toList();
    }
}
