package brokerfromscratch.playground.replication;

import static brokerfromscratch.playground.replication.Action.CUT;
import static brokerfromscratch.playground.replication.Action.DROP;
import static brokerfromscratch.playground.replication.Action.ISOLATE;
import static brokerfromscratch.playground.replication.Action.KILL;
import static brokerfromscratch.playground.replication.Action.LOSE_COPY;
import static brokerfromscratch.playground.replication.Action.LOSE_RECORD;
import static brokerfromscratch.playground.replication.Action.LOSE_RESPONSE;
import static brokerfromscratch.playground.replication.Action.PAUSE;
import static brokerfromscratch.playground.replication.Action.POWER;
import static brokerfromscratch.playground.replication.ClusterSetup.Option.ACKS;
import static brokerfromscratch.playground.replication.ClusterSetup.Option.FLUSH;
import static brokerfromscratch.playground.replication.ClusterSetup.Option.IDEMPOTENCE;
import static brokerfromscratch.playground.replication.ClusterSetup.Option.MINIMUM;
import static brokerfromscratch.playground.replication.ClusterSetup.Option.REPLICAS;
import static brokerfromscratch.playground.replication.ClusterSetup.Option.UNCLEAN;
import static brokerfromscratch.playground.replication.ClusterSetup.SAFE;

import brokerfromscratch.playground.game.Address;
import brokerfromscratch.playground.game.Challenge.Change;
import brokerfromscratch.playground.game.Game;
import brokerfromscratch.playground.game.Guide.Prompt;
import brokerfromscratch.playground.game.Series;
import brokerfromscratch.playground.game.Series.Term;
import brokerfromscratch.playground.replication.ClusterSetup.Option;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Random;

/** The challenges of this board, from the easiest to the one that only Apache Kafka loses. */
public final class ClusterChallenges {
    private static final ClusterRules EVERYTHING =
        ClusterRules.of(KILL, PAUSE, POWER, ISOLATE, CUT, LOSE_RECORD, LOSE_COPY, LOSE_RESPONSE, DROP);
    private static final ClusterSetup TWO_COPIES = SAFE.with(REPLICAS, "2").with(MINIMUM, "1");

    static final List<ClusterChallenge> ALL = List.of(
        new ClusterChallenge("first-kill", "The first kill", "Kill a broker, and keep writing.",
            "Three servers, called brokers, keep the records that one program writes and another reads.", "13-replication",
            SAFE, ClusterRules.of(KILL).guidedBy(
                new Prompt("Begin with a record.", "Send a record", "send", "The leader writes; followers copy."),
                new Prompt("What if the leader dies?", "Kill broker 1", "kill-1", "The controller chooses the leader."),
                new Prompt("Does writing still work?", "Send another record", "send", "The producer must find the leader.")),
            WriteGoals.GOES_ON, List.of("Press the coloured button, and watch where the record goes."),
            "send,wait,kill-1,wait,send,wait", change(REPLICAS, "1", "only one copy")),

        new ClusterChallenge("acks-1", "A quick promise", "Lose a record that was acknowledged.",
            "The producer uses `acks=1`, so the leader acknowledges a record as soon as it has stored it.", "13-replication",
            SAFE.with(ACKS, "1"), ClusterRules.of(KILL, ISOLATE, DROP), LossGoals::acknowledged,
            List.of("For a moment, only the leader has the record. Can you make that moment longer?",
                "Pause, and lose the copies on their way. Or cut the leader off: it still hears the producer.",
                "Cut off broker 1, send a record, and wait until another broker leads."),
            "isolate-1,send,wait", change(ACKS, "all", "acks=all")),

        new ClusterChallenge("twice", "Once too often", "Make the consumer read the same record twice.",
            "The producer has `enable.idempotence=false`. It sends a record again if it gets no response.", "20-idempotence",
            SAFE.with(IDEMPOTENCE, "off"), ClusterRules.of(LOSE_RECORD, LOSE_COPY, LOSE_RESPONSE, DROP), new DuplicateGoal(),
            List.of("Which message can be lost after the record is stored?",
                "Click the producer's link, and lose the next response. Then send a record."),
            "lose-response,send,wait", change(IDEMPOTENCE, "on", "idempotence")),

        new ClusterChallenge("one-kill", "Too careful", "Stop all writes for 30 seconds with one kill.",
            "To be very safe, this topic has `min.insync.replicas=3`.", "19-high-availability",
            SAFE.with(MINIMUM, "3"), ClusterRules.of(KILL).withOneKill(), WriteGoals.STOPS,
            List.of("How many brokers are in sync after a kill?", "Kill any broker, and then send a record."),
            "kill-2,wait,send,wait", change(MINIMUM, "2", "min.insync.replicas=2")),

        new ClusterChallenge("two-leaders", "Two leaders",
            "While two brokers act as the leader, get an acknowledgement from each.",
            "The producer uses `acks=1`. It stays with a broker until a request fails.", "15-controller",
            SAFE.with(ACKS, "1"), ClusterRules.of(KILL, ISOLATE, CUT), new SplitBrainGoal(),
            List.of("A leader that cannot hear the controller does not learn that it was replaced.",
                "Cut off broker 1, wait for the new leader, and send a record. Which broker acknowledges it?",
                "Then cut the link between the producer and broker 1, and send another record."),
            "isolate-1,wait,send,wait,cut-p-1,send,wait", change(ACKS, "all", "acks=all")),

        new ClusterChallenge("acks-all", "All of one", "Lose an acknowledged record with `acks=all` and one power cut.",
            "Brokers 1 and 2 keep copies, and `min.insync.replicas` is 1, which is Kafka's default.", "13-replication",
            TWO_COPIES, ClusterRules.of(KILL, POWER).withOnePowerCut(), LossGoals::acknowledged,
            List.of("\"All\" means all brokers that are in sync. How few can that be?",
                "A broker does not force each record to disk. It relies on the copies.",
                "Kill broker 2, and send a record. Then cut the power of broker 1, and start it again."),
            "kill-2,wait,send,wait,power-1,wait,start-1,wait", change(MINIMUM, "2", "min.insync.replicas=2")),

        new ClusterChallenge("vanish", "Now you see it", "Let the consumer read a record that later vanishes.",
            "Brokers 1 and 2 keep copies, one in sync is enough, and `unclean.leader.election.enable` is on.", "15-controller",
            TWO_COPIES.with(UNCLEAN, "on"), ClusterRules.of(KILL), LossGoals::read,
            List.of("Let one broker miss a record. Can you make that broker the leader?",
                "Broker 3 must keep running, because a controller needs two of the three.",
                "Kill broker 2, and send a record. Then kill broker 1, and start broker 2."),
            "kill-2,wait,send,wait,kill-1,wait,start-2,wait", change(UNCLEAN, "off", "no unclean elections")),

        new ClusterChallenge("no-majority", "A healthy leader", "Stop all writes for 30 seconds, but leave the leader alone.",
            "One broker in sync is enough here: `min.insync.replicas` is 1.", "19-high-availability",
            SAFE.with(MINIMUM, "1"), ClusterRules.of(KILL).sparing(1), WriteGoals.STOPS,
            List.of("The leader waits for every broker in the in-sync list. Who may change that list?",
                "A controller needs the votes of two brokers.", "Kill brokers 2 and 3, and then send a record."),
            "kill-2,wait,kill-3,wait,send,wait", change(ACKS, "1", "acks=1")),

        new ClusterChallenge("blackout", "Blackout", "Lose an acknowledged record, although all settings are the safe ones.",
            "There are three copies, `acks=all`, a minimum of two in sync, and no unclean elections.", "19-high-availability",
            SAFE, ClusterRules.of(KILL, POWER), LossGoals::acknowledged,
            List.of("A killed broker keeps its records, because the operating system still has them in memory.",
                "Send a record. Cut the power of all three brokers, and only then start them again."),
            "send,wait,power-1,power-2,power-3,start-1,start-2,start-3,wait", change(FLUSH, "on", "flush.messages=1")),

        new ClusterChallenge("unbreakable", "The last one",
            "Lose an acknowledged record with safe settings and at most one power cut.",
            "We know no way to do that to these brokers, but there is one on Apache Kafka. Find it, and you win.",
            "15-controller", SAFE, EVERYTHING.withOnePowerCut(), LossGoals::hereOrOnKafka,
            List.of("A broker that starts again cannot tell a kill from a power cut. Who leads if all three have crashed?",
                "Our brokers then compare their logs. Kafka elects the last leader, so let that one lose power.",
                "Send a record. Kill brokers 1 and 2, and cut the power of 3. Start 1 and 2, wait, and start 3."),
            "send,wait,kill-1,kill-2,power-3,start-1,start-2,wait,start-3,wait", change(FLUSH, "on", "flush.messages=1")),

        new ClusterChallenge("free", "Free play", "Break whatever you like.",
            "All moves are allowed. If you change a setting, your moves so far are played again with it.", "19-high-availability",
            SAFE, EVERYTHING, LossGoals::freePlay, List.of(), "send,wait,pause-1,wait,resume-1,wait", Optional.empty()));

    public static final Series SERIES = new Series("Replication", ALL, List.of(
        new Term("a", "entry epoch-0", "A record on a broker. Its colour shows in which leader epoch it was stored first."),
        new Term("a", "entry epoch-0 committed", "The broker knows that the record is committed, so consumers may read it."),
        new Term("a", "entry void", "The producer has no acknowledgement yet."),
        new Term("a", "promised", "A broker has acknowledged the record: it has told the producer that the record is stored."),
        new Term("a", "promised lost", "The record is lost: it was acknowledged or read, but a new consumer does not find it."),
        new Term("copy, has, ack", "", "Messages on their way: a copy for a follower; its next fetch, which shows what it has; "
            + "and the acknowledgement. Heartbeats and votes are not drawn."),
        new Term("high watermark", "", "The offset before which all records are committed, as far as this broker knows."),
        new Term("leader", "", "The broker that takes the writes. The followers copy from it."),
        new Term("in sync", "", "The brokers that keep up with the leader. Normally, only they may become the next one."),
        new Term("controller", "", "The broker that chooses the leader. It needs the votes of two of the three."),
        new Term("fenced", "", "The controller has given up on this broker, so it may not lead."),
        new Term("leader epoch", "", "A number that grows with each change of the leader."),
        new Term("the bar", "", "The timeout that will end next, in seconds of the simulated clock.")));

    private ClusterChallenges() {}

    /** Returns the request of a game with random moves. Some of them are impossible when their turn comes, and have no effect. */
    public static String randomRequest(String name, long seed, int moves) {
        var challenge = ALL.stream().filter(each -> each.name().equals(name)).findFirst().orElseThrow();
        var random = new Random(seed);
        var offered = Move.ALL.stream().filter(move -> challenge.rules().offers(move.action())).toList();
        var single = offered.stream().filter(move -> move.action() != DROP).toList();
        var seldomPossible = offered.stream().filter(move -> move.action() == DROP || move.action().isRepair()).toList();
        var chosen = new ArrayList<String>();
        for (int i = 0; i < moves; i++) {
            chosen.add((random.nextInt(3) == 0 ? Move.SEND : single.get(random.nextInt(single.size()))).toString());
            seldomPossible.stream().filter(move -> random.nextInt(4) == 0).forEach(move -> chosen.add(move.toString()));
            chosen.addAll(random.nextInt(4) == 0 ? List.of(Game.WAIT) : Collections.nCopies(random.nextInt(5), Game.STEP));
        }
        return new Address(challenge, seed, challenge.setup().byKey(), chosen).toString();
    }

    private static Optional<Change> change(Option option, String value, String label) {
        return Optional.of(new Change(option.key, value, label));
    }
}
