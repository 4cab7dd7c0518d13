package brokerfromscratch.testkit.outside;

import brokerfromscratch.recording.Outages;
import brokerfromscratch.testkit.Patience;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.BooleanSupplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.common.message.CreateTopicsRequestData;
import org.apache.kafka.common.message.MetadataRequestData;
import org.apache.kafka.common.message.MetadataResponseData;
import org.apache.kafka.common.protocol.Errors;
import org.opentest4j.TestAbortedException;

/**
 * Plays one schedule on three new nodes. Between the moves, nothing has to succeed, because Kafka waits for a broker that was the
 * last one in sync, where a majority of Raft goes on. Only before the first move and after the last one must clients be served.
 *
 * <p>No node starts during a cut or a delay, because Kafka ends its process if it cannot register with its controller.
 */
final class ScheduleRun {
    private static final List<Integer> NODES = List.of(1, 2, 3);
    private static final Duration FOR_A_MAJORITY = Duration.ofSeconds(10);
    private static final Duration FOR_A_LEADER_ALONE = Duration.ofMillis(1_200);
    private static final Duration LONGER_THAN_A_TIMEOUT = Duration.ofMillis(3_500);
    private static final Duration FOR_THE_REST_OF_A_CUT = Duration.ofSeconds(6);
    private static final Duration FOR_ONE_MESSAGE = Duration.ofMillis(150);
    private static final Duration DELAY = Duration.ofMillis(300);
    private static final int WRITES_TO_LONE_NODE = 40;
    private static final int WRITES_AT_A_CUT = 4;

    /** A schedule is STUCK if a wait was in vain. Unlike WRONG, that can be the fault of the computer. */
    enum Verdict { PASSED, WRONG, STUCK }

    /**
     * @param moves      those that were played
     * @param story      a sentence for each of them
     * @param details    the failure, or else how much was judged
     * @param isBypassed true if a node has acknowledged a write although its links let nothing out
     * @param folder     has a folder for each node, with its output, settings and data
     */
    record Result(Verdict verdict, List<Move> moves, List<String> story, List<String> details, boolean couldPause,
            boolean isBypassed, Path folder, Outages outages) {
    }

    private final Path folder;
    private final Network network;                  // null if the nodes reach each other directly
    private final Brokers brokers;
    private final Caller caller;
    private final History history = new History();
    private final Workload workload;
    private final UnretriedWrites unretried;
    private final List<Move> played = new ArrayList<>();
    private final List<String> story = new ArrayList<>();
    private final Set<Integer> paused = new TreeSet<>();
    private final Set<Integer> mute = new TreeSet<>();
    private final Set<Integer> deaf = new TreeSet<>();
    private final Outages outages = new Outages();
    private String drawn = "";                      // the line of the story, as far as the last picture has told it
    private boolean couldPause = true;

    private ScheduleRun(Path folder, Network network) {
        this.folder = folder;
        this.network = network;
        brokers = new Brokers(folder, network);
        caller = new Caller(brokers);
        workload = new Workload(brokers, history);
        unretried = new UnretriedWrites(caller, history);
        brokers.transcript().stopValidating();
    }

    /** Plays a schedule, and leaves the files of the nodes in a folder. Only if a move needs links are there any. */
    static Result of(List<Move> schedule, Path folder) {
        ScheduleRun trial;
        try {
            trial = new ScheduleRun(folder, schedule.stream().anyMatch(Move::needsLinks) ? new Network(NODES.size()) : null);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        try {
            trial.begin();
            schedule.forEach(trial::play);
            trial.finish();
            return trial.result(Verdict.PASSED,
                List.of("%d readings, %d commits".formatted(trial.history.acknowledgements(), trial.history.commits())));
        } catch (AssertionError failure) {
            var result = trial.failed(failure);
            return result.verdict() == Verdict.STUCK && trial.hasCut() ? trial.lookForLoss(result) : result;
        } finally {
            trial.brokers.end(false);
        }
    }

    private void begin() {
        story.add("At first: Three new nodes start.");
        brokers.startAll();
        var request = new CreateTopicsRequestData().setTimeoutMs(30_000);
        request.topics().add(new CreateTopicsRequestData.CreatableTopic().setName(Workload.TOPIC)
            .setNumPartitions(Workload.PARTITIONS.size()).setReplicationFactor((short) NODES.size()));
        caller.askUntil(request, answer -> Set.of(Errors.NONE, Errors.TOPIC_ALREADY_EXISTS).contains(answer.error()),
            "a node that creates the topic", "All three nodes run.");
        workload.start();
        requireService("All three nodes run, and nothing has failed yet.");
        draw();
    }

    private void play(Move move) {
        var wasDelayed = !played.isEmpty() && played.get(played.size() - 1) == Move.DELAY_ALL;
        played.add(move);
        story.add("Move %d:".formatted(played.size()));
        brokers.note("move " + played.size() + ": " + move);
        history.now("after move " + played.size());
        if (move.needsLinks() && brokers.awake().size() + paused.size() < NODES.size()) {
            bringBack(away());
            offerService();
        }
        var leader = leader();
        var away = away();
        workload.nextRound();
        takeAway(move, move.victims(leader, present()), leader);
        draw();
        if (move.leavesLeaderAlone()) {
            add("Node %d is alone, and gets %d more writes.".formatted(leader, WRITES_TO_LONE_NODE));
            unretried.send(leader, WRITES_TO_LONE_NODE, false);
            observe(FOR_A_LEADER_ALONE);
        } else {
            observe(move == Move.PAUSE_ALL ? LONGER_THAN_A_TIMEOUT : Duration.ZERO);
            bringBack(move == Move.KILL_ALL || move == Move.PAUSE_ALL ? NODES : away);
            if (move.cuts()) {
                outlastTimeouts(move);
            } else {
                offerService();
            }
            add(workload.missing().isEmpty() ? "Clients are served." : "Clients wait.");
        }
        draw();
        if (wasDelayed && move != Move.DELAY_ALL) {
            network.delay(Duration.ZERO);
        }
    }

    private void offerService() {
        workload.nextRound();
        Patience.atMost(FOR_A_MAJORITY, watching(() -> workload.missing().isEmpty()));
    }

    /**
     * Gives the other nodes the time to elect a leader, all of it if the mute one serves clients itself. Then they get writes,
     * because stock clients may ask only the node that is cut off for Metadata, which still answers.
     */
    private void outlastTimeouts(Move cut) {
        observe(LONGER_THAN_A_TIMEOUT);
        workload.nextRound();
        Patience.atMost(FOR_THE_REST_OF_A_CUT,
            watching(() -> workload.missing().isEmpty() && !(cut.mutes() && unretried.wasServedBehindCut())));
        present().forEach(node -> unretried.send(node, WRITES_AT_A_CUT, false));
        Patience.atMost(FOR_A_LEADER_ALONE, watching(() -> present().stream().noneMatch(unretried::waitFor)));
    }

    private void finish() {
        history.now("in the end");
        story.add("In the end:");
        brokers.note("the end");
        if (network != null) {
            network.delay(Duration.ZERO);
        }
        bringBack(away());
        requireService("All three nodes run again.");
        if (hasCut()) {
            restartAll();
        }
        add("A new consumer reads the topic.");
        var known = history.known();
        compareWith(known);
        brokers.await("the readings that the group has not read", "0", watching(() -> workload.unreadByGroup(known) == 0),
            () -> workload.unreadByGroup(known), "Members join again at a new coordinator, and continue at their offsets.");
        draw();
    }

    private void compareWith(Set<String> known) {
        requireService("All three nodes run again.");           // these writes come after all that is known
        history.remains(known, workload.readAll(this::watch));
    }

    /** Makes all nodes read their journals again. A running node answers from memory, which can hide a damaged journal. */
    private void restartAll() {
        add("All nodes are killed, and start.");
        brokers.restartAll();
    }

    /**
     * Restarts the nodes of a stuck run, and looks for lost records. A slow computer can also make a run stuck, but it cannot
     * lose a record. So a loss, if there is one, replaces the verdict.
     */
    private Result lookForLoss(Result stuck) {
        try {
            if (away().isEmpty()) {
                add("Clients wait.");
                restartAll();
                compareWith(history.known());
                watch();
            }
            return stuck;
        } catch (AssertionError failure) {
            return history.violation().isPresent() ? failed(failure) : stuck;
        }
    }

    // ---- the nodes ----

    /** Returns the nodes that run, and are neither paused nor cut off. */
    private List<Integer> present() {
        return brokers.awake().stream().filter(node -> !isCutOff(node)).toList();
    }

    private List<Integer> away() {
        return NODES.stream().filter(node -> !present().contains(node)).toList();
    }

    private boolean isCutOff(int node) {
        return mute.contains(node) || deaf.contains(node);
    }

    private boolean hasCut() {
        return played.stream().anyMatch(Move::cuts);
    }

    /** Returns the leader of partition 0. If there is none that is present, any node takes its role. */
    private int leader() {
        var awake = present();
        var request = new MetadataRequestData()
            .setTopics(List.of(new MetadataRequestData.MetadataRequestTopic().setName(Workload.TOPIC)));
        return awake.size() == 1 ? awake.get(0) : awake.stream()
            .flatMap(node -> caller.tryNode(node, request, Duration.ofSeconds(2)).stream())
            .flatMap(answer -> answer.response(MetadataResponseData.class).topics().stream())
            .flatMap(topic -> topic.partitions().stream()).filter(partition -> partition.partitionIndex() == 0)
            .map(partition -> partition.leaderId()).filter(awake::contains).findFirst().orElse(awake.get(0));
    }

    private void takeAway(Move move, List<Integer> victims, int leader) {
        if (move == Move.DELAY_ALL) {
            network.delay(DELAY);
            add("Messages between the nodes take %d ms, also in the next move.".formatted(DELAY.toMillis()));
        } else if (move.cuts()) {
            victims.forEach(node -> cutOff(node, move));
            tell(victims, kindOfCut(move), leader);
        } else {
            victims.forEach(node -> takeAway(node, move.pauses()));
            tell(victims, paused.containsAll(victims) ? "paused" : "killed", leader);
        }
    }

    private static String kindOfCut(Move move) {
        if (!move.deafens()) {
            return "mute: what it sends is held";
        }
        return move.mutes() ? "cut off" : "deaf: what it is sent is held";
    }

    /**
     * Many leaders send a follower one message at a time, which is usually a heartbeat. So this one first gets writes while it
     * waits for an answer, and then only that answer. Its next message has these writes, and is the one that the cut holds.
     */
    private void cutOff(int node, Move move) {
        workload.willMissNews(node);
        change(node, false, true);
        unretried.send(node, WRITES_AT_A_CUT, false);
        observe(FOR_ONE_MESSAGE);
        change(node, move.mutes(), !move.mutes());
        unretried.send(node, WRITES_AT_A_CUT, move.mutes());
        observe(FOR_ONE_MESSAGE);
        change(node, move.mutes(), move.deafens());
    }

    private void change(int node, boolean isMute, boolean isDeaf) {
        mute.remove(node);
        deaf.remove(node);
        if (isMute) {
            mute.add(node);
        }
        if (isDeaf) {
            deaf.add(node);
        }
        network.cut(mute, deaf);
    }

    private void takeAway(int node, boolean withPause) {
        if (withPause && couldPause) {
            try {
                workload.willMissNews(node);
                brokers.pause(node);
                paused.add(node);
                return;
            } catch (TestAbortedException | UncheckedIOException notPossibleHere) {
                couldPause = false;
            }
        }
        brokers.kill(node);
    }

    private void bringBack(List<Integer> nodes) {
        var sleepers = nodes.stream().filter(paused::contains).toList();
        var dead = nodes.stream().filter(node -> !paused.contains(node) && !isCutOff(node)).toList();
        for (var node : nodes.stream().filter(this::isCutOff).toList()) {
            add("The cut of node %d ends, and the held messages arrive.".formatted(node));
            brokers.note("the cut of broker " + node + " ends");
            unretried.cutEnds(node);
            change(node, false, false);
        }
        if (!sleepers.isEmpty()) {
            add(named(sleepers, "continues.", "continue."));
        }
        if (!dead.isEmpty()) {
            add(named(dead, "starts.", "start."));
        }
        if (!dead.isEmpty() && network != null) {
            network.delay(Duration.ZERO);
        }
        sleepers.forEach(brokers::resume);
        sleepers.forEach(paused::remove);
        brokers.start(dead);
    }

    // ---- waiting ----

    private void requireService(String why) {
        workload.nextRound();
        brokers.await("what clients cannot do", "nothing", watching(() -> workload.missing().isEmpty()), workload::missing,
            why + " Below, look for a request without a response, or for one that a client repeats.");
    }

    private void observe(Duration time) {
        Patience.byTheClock(time, watching(() -> false));
    }

    private BooleanSupplier watching(BooleanSupplier condition) {
        return () -> {
            watch();
            return condition.getAsBoolean();
        };
    }

    /** Fails if something has happened that no slow computer explains. */
    private void watch() {
        unretried.collect();
        history.violation().ifPresent(violation -> {
            throw violation;
        });
        brokers.watch();
    }

    // ---- in words ----

    private void tell(List<Integer> victims, String how, int leader) {
        var role = victims.equals(List.of(leader)) ? ", the leader," : "";
        if (!victims.isEmpty()) {
            add(named(victims, "is ", "are ").replaceFirst(" is ", role + " is ") + how + ".");
        }
    }

    private void add(String sentence) {
        story.add(story.remove(story.size() - 1) + " " + sentence);
    }

    /** Adds a picture with the sentences that the story has got since the last one. */
    private void draw() {
        var line = story.get(story.size() - 1);
        var states = NODES.stream().map(this::stateOf).toList();
        outages.add(line.substring(line.startsWith(drawn) ? drawn.length() : 0).strip(), states, history.acknowledgements());
        drawn = line;
    }

    private String stateOf(int node) {
        if (paused.contains(node)) {
            return "paused";
        } else if (!brokers.awake().contains(node)) {
            return "killed";
        }
        return isCutOff(node) ? "cut off" : Outages.RUNS;
    }

    private static String named(List<Integer> nodes, String ofOne, String ofSeveral) {
        var numbers = nodes.stream().map(String::valueOf).collect(Collectors.joining(", ")).replaceFirst(", (\\d)$", " and $1");
        return nodes.size() == 1 ? "Node " + numbers + " " + ofOne : "Nodes " + numbers + " " + ofSeveral;
    }

    private Result failed(AssertionError failure) {
        try {
            watch();
        } catch (AssertionError wrong) {
            return result(Verdict.WRONG, explained(wrong.getMessage(), List.of()));
        }
        var couldNotStart = played.isEmpty() && brokers.awake().isEmpty();
        return result(couldNotStart ? Verdict.WRONG : Verdict.STUCK,
            explained(failure.getMessage() + workload.lastError(), brokers.transcript().inWords()));
    }

    private List<String> explained(String message, List<String> requests) {
        var lines = new ArrayList<>(message.lines().toList());
        Stream.concat(Stream.of(Map.entry("The last requests (>) and responses (<), with the id of the node:", requests)),
                NODES.stream().map(node -> Map.entry("The end of the output of node " + node + ":", brokers.lastWords(node))))
            .filter(part -> !part.getValue().isEmpty()).forEach(part -> {
                lines.add(part.getKey());
                part.getValue().forEach(line -> lines.add("  " + line.replace("\t", "    ").replaceAll("\\p{Cntrl}", "?")));
            });
        return lines;
    }

    private Result result(Verdict verdict, List<String> details) {
        return new Result(verdict, List.copyOf(played), List.copyOf(story), details, couldPause, unretried.wasServedBehindCut(),
            folder, outages);
    }
}
