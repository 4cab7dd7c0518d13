package brokerfromscratch.playground.replication;

import static brokerfromscratch.playground.replication.NodeIds.NONE;

import brokerfromscratch.playground.replication.ClusterScene.Node;
import brokerfromscratch.playground.replication.ClusterScene.Timer;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * Finds the timeout that will end next. The timers inside a broker have no names, so this counts from the moment at which two
 * machines could no longer talk. That is exact to about a second, and it is only shown: the brokers do not depend on it.
 */
final class Timers {
    /** A broker looks at its timeouts only from time to time. A timeout that is older than this had no effect. */
    private static final int LATEST_MS = 2_500;

    private final Cluster cluster;
    private Map<String, Long> sinceMs = new TreeMap<>();   // by purpose
    private int controller;                                // the last one that there was

    Timers(Cluster cluster) {
        this.cluster = cluster;
    }

    /** Returns the timeout that will end first. It must be called for each step of a game. */
    Optional<Timer> next(ClusterScene scene) {
        var nowMs = cluster.simulation.nowMs();
        var earlier = sinceMs;
        var timers = new ArrayList<Timer>();
        sinceMs = new TreeMap<>();
        running(scene).forEach((purpose, totalMs) -> {
            sinceMs.put(purpose, earlier.getOrDefault(purpose, nowMs));
            var leftMs = (int) (sinceMs.get(purpose) + totalMs - nowMs);
            if (leftMs > -LATEST_MS) {
                timers.add(new Timer(purpose, Math.max(0, leftMs), totalMs));
            }
        });
        var attempt = scene.writes().attempt();
        var leftMs = (int) cluster.producer().timeLeftMs();
        if (attempt.number() > 0 && attempt.failure().isEmpty() && leftMs < Route.REQUEST_TIMEOUT_MS - 100) {
            timers.add(new Timer("The producer stops waiting", leftMs, Route.REQUEST_TIMEOUT_MS));
        }
        return timers.stream().min(Comparator.comparingInt(Timer::leftMs));
    }

    /** Returns the length of each timeout that is running, by its purpose. */
    private Map<String, Integer> running(ClusterScene scene) {
        if (scene.controller() != NONE) {
            controller = scene.controller();
        }
        var running = new TreeMap<String, Integer>();
        if (!scene.hasPartner(controller)) {
            addElectionTimeouts(scene, running);
        } else if (scene.controller() != NONE) {
            scene.brokers(node -> isLosingSession(node, scene))
                .forEach(id -> running.put("The controller gives up on broker " + id, Machine.SESSION_TIMEOUT_MS));
        }
        scene.leadership().isr().stream().filter(id -> isFallingBehind(id, scene))
            .forEach(id -> running.put("The leader asks to drop broker " + id, Machine.LONGEST_LAG_MS));
        return running;
    }

    private void addElectionTimeouts(ClusterScene scene, Map<String, Integer> running) {
        for (int id : scene.brokers(node -> !node.isSilent())) {
            var fetchTimeoutMs = cluster.machine(id).fetchTimeoutMs();
            if (id == scene.controller()) {
                running.put("The controller resigns", fetchTimeoutMs * 3 / 2);
            } else if (id != controller && !scene.refuses(controller, id)) {
                running.put("The others look for a new controller", fetchTimeoutMs);
            }
        }
    }

    /** Returns true if the controller needs a timeout to notice that this broker is gone. */
    private boolean isLosingSession(Node node, ClusterScene scene) {
        return !node.isFenced() && !scene.canTalk(controller, node.id()) && !scene.refuses(node.id(), controller);
    }

    private static boolean isFallingBehind(int follower, ClusterScene scene) {
        var leader = scene.leadership().leader();
        return leader != NONE && !scene.node(leader).isSilent() && !scene.canTalk(leader, follower)
            && scene.node(follower).log().size() < scene.node(leader).log().size();
    }
}
