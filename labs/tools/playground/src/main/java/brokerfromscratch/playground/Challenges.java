package brokerfromscratch.playground;

import static brokerfromscratch.playground.Move.Kind.CUT;
import static brokerfromscratch.playground.Move.Kind.ISOLATE;
import static brokerfromscratch.playground.Move.Kind.KILL;
import static brokerfromscratch.playground.Move.Kind.LOSE_COPY;
import static brokerfromscratch.playground.Move.Kind.LOSE_RECORD;
import static brokerfromscratch.playground.Move.Kind.LOSE_RESPONSE;
import static brokerfromscratch.playground.Move.Kind.PAUSE;
import static brokerfromscratch.playground.Move.Kind.POWER;
import static brokerfromscratch.playground.Setup.Option.ACKS;
import static brokerfromscratch.playground.Setup.Option.FLUSH;
import static brokerfromscratch.playground.Setup.Option.IDEMPOTENCE;
import static brokerfromscratch.playground.Setup.Option.MINIMUM;
import static brokerfromscratch.playground.Setup.Option.REPLICAS;
import static brokerfromscratch.playground.Setup.Option.UNCLEAN;

import brokerfromscratch.playground.Challenge.Change;
import brokerfromscratch.playground.Challenge.Prompt;
import brokerfromscratch.playground.Challenge.Rules;
import brokerfromscratch.playground.Setup.Option;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** All challenges, from the easiest to the one that cannot be won. */
public final class Challenges {
    static final Predicate<Game> WRITES_STOP = game -> game.scene().writes().waitedMs() >= 30_000;
    private static final Predicate<Game> ACKNOWLEDGED_IS_LOST =
        game -> game.scene().lost().stream().anyMatch(game.scene()::isAcknowledged);
    private static final Rules EVERYTHING =
        Rules.of(KILL, PAUSE, POWER, ISOLATE, CUT, LOSE_RECORD, LOSE_COPY, LOSE_RESPONSE);
    private static final Setup TWO_COPIES = Setup.SAFE.with(REPLICAS, "2").with(MINIMUM, "1");

    /** No goal, and all moves. */
    public static final Challenge FREE_PLAY = new Challenge("free", "Free play", "Break whatever you like.",
        "All moves are allowed. If you change a setting, your moves so far are played again with it.", "19-high-availability",
        Setup.SAFE, EVERYTHING, game -> false, List.of(), "send,wait,pause-1,wait,resume-1,wait", "", Optional.empty());

    public static final List<Challenge> ALL = List.of(
        new Challenge("first-kill", "The first kill", "Kill a broker, and keep writing.",
            "Three servers, called brokers, keep the records that one program writes and another reads.", "13-replication",
            Setup.SAFE, Rules.of(KILL).guidedBy(
                new Prompt("Begin with a record.", "Send a record", "send", "The leader writes; followers copy."),
                new Prompt("What if the leader dies?", "Kill broker 1", "kill-1", "The controller chooses the leader."),
                new Prompt("Does writing still work?", "Send another record", "send", "The producer must find the leader.")),
            game -> game.scene().node(1).isDown() && game.scene().reads().seen().size() > 1,
            List.of("Press the coloured button, and watch where the record goes."), "send,wait,kill-1,wait,send,wait",
            "Nothing is lost, because the other brokers had copies. The next challenges do more damage.",
            change(REPLICAS, "1", "only one copy",
                "Only broker 1 has the records, so nobody can read or write until it is back.")),

        new Challenge("acks-1", "A quick promise", "Lose a record that was acknowledged.",
            "The producer uses `acks=1`, so the leader acknowledges a record as soon as it has stored it.", "13-replication",
            Setup.SAFE.with(ACKS, "1"), Rules.of(KILL, ISOLATE), ACKNOWLEDGED_IS_LOST,
            List.of("For a moment, only the leader has the record. Can you make that moment longer?",
                "A broker that is cut off from the others still hears the producer.",
                "Cut off broker 1, send a record, and wait until another broker leads."),
            "isolate-1,send,wait",
            "With `acks=1`, an acknowledgement means that one broker has the record. The next leader may be another one.",
            change(ACKS, "all", "acks=all",
                "The leader waits for the copies, so it promises nothing, and the producer tries again at the new leader.")),

        new Challenge("twice", "Once too often", "Make the consumer read the same record twice.",
            "Idempotence is off. The producer sends a record again if it gets no response.", "20-idempotence",
            Setup.SAFE.with(IDEMPOTENCE, "off"), Rules.of(LOSE_RECORD, LOSE_COPY, LOSE_RESPONSE),
            game -> game.scene().reads().seen().stream().anyMatch(game.scene().reads()::isRepeated),
            List.of("Which message can be lost after the record is stored?", "Lose the next response, and then send a record."),
            "lose-response,send,wait",
            "A lost record and a lost response look the same to the producer, so it must send the record again.",
            change(IDEMPOTENCE, "on", "idempotence",
                "The record has a sequence number, so the leader recognises it, and only repeats its response.")),

        new Challenge("one-kill", "Too careful", "Stop all writes for 30 seconds with one kill.",
            "To be very safe, this topic has `min.insync.replicas=3`.", "19-high-availability",
            Setup.SAFE.with(MINIMUM, "3"), Rules.of(KILL).withOneKill(), WRITES_STOP,
            List.of("How many brokers are in sync after a kill?", "Kill any broker, and then send a record."),
            "kill-2,wait,send,wait",
            "If every broker is required, each one is a single point of failure, and so is each restart for an upgrade.",
            change(MINIMUM, "2", "min.insync.replicas=2", "Two brokers are still in sync, and that is enough.")),

        new Challenge("two-leaders", "Two leaders", "While two brokers act as the leader, get an acknowledgement from each.",
            "The producer uses `acks=1`. It stays with a broker until a request fails.", "15-controller",
            Setup.SAFE.with(ACKS, "1"), Rules.of(KILL, ISOLATE, CUT), Challenges::hasTwoLeaders,
            List.of("A leader that cannot hear the controller does not learn that it was replaced.",
                "Cut off broker 1, wait for the new leader, and send a record. Which broker acknowledges it?",
                "Then cut the link between the producer and broker 1, and send another record."),
            "isolate-1,wait,send,wait,cut-p-1,send,wait",
            "This is split brain. Nobody can tell the old leader that it was replaced, so it carries on.",
            change(ACKS, "all", "acks=all",
                "The old leader still acts as one, but no follower copies from it, so it cannot acknowledge anything.")),

        new Challenge("acks-all", "All of one", "Lose an acknowledged record with `acks=all` and one power cut.",
            "Brokers 1 and 2 keep copies, and `min.insync.replicas` is 1, which is Kafka's default.", "13-replication",
            TWO_COPIES, Rules.of(KILL, POWER).withOnePowerCut(), ACKNOWLEDGED_IS_LOST,
            List.of("\"All\" means all brokers that are in sync. How few can that be?",
                "A broker does not force each record to disk. It relies on the copies.",
                "Kill broker 2, and send a record. Then cut the power of broker 1, and start it again."),
            "kill-2,wait,send,wait,power-1,wait,start-1,wait",
            "`acks=all` waits only for the brokers that are in sync. That was one, and it had the record only in memory.",
            change(MINIMUM, "2", "min.insync.replicas=2",
                "A leader that is alone rejects the record, so the producer knows that it is not safe.")),

        new Challenge("vanish", "Now you see it", "Let the consumer read a record that later vanishes.",
            "Brokers 1 and 2 keep copies, one in sync is enough, and unclean elections are allowed.", "15-controller",
            TWO_COPIES.with(UNCLEAN, "on"), Rules.of(KILL), game -> game.scene().lost().stream().anyMatch(game.scene()::wasRead),
            List.of("Let one broker miss a record. Can you make that broker the leader?",
                "Broker 3 must keep running, because a controller needs two of the three.",
                "Kill broker 2, and send a record. Then kill broker 1, and start broker 2."),
            "kill-2,wait,send,wait,kill-1,wait,start-2,wait",
            "An unclean election prefers a leader that lacks records to no leader at all.",
            change(UNCLEAN, "off", "no unclean elections",
                "The partition waits for broker 1. Nobody can write until it is back, but nothing vanishes.")),

        new Challenge("no-majority", "A healthy leader", "Stop all writes for 30 seconds, but leave the leader alone.",
            "One broker in sync is enough here: `min.insync.replicas` is 1.", "19-high-availability",
            Setup.SAFE.with(MINIMUM, "1"), Rules.of(KILL).sparing(1), WRITES_STOP,
            List.of("The leader waits for every broker in the in-sync list. Who may change that list?",
                "A controller needs the votes of two brokers.", "Kill brokers 2 and 3, and then send a record."),
            "kill-2,wait,kill-3,wait,send,wait",
            "Only the controller can take a dead broker off the in-sync list, and one broker of three cannot elect one.",
            change(ACKS, "1", "acks=1", "The leader waits for nobody, so writes go on. Each of them has only one copy.")),

        new Challenge("blackout", "Blackout", "Lose an acknowledged record, although all settings are the safe ones.",
            "There are three copies, `acks=all`, a minimum of two in sync, and no unclean elections.", "19-high-availability",
            Setup.SAFE, Rules.of(KILL, POWER), ACKNOWLEDGED_IS_LOST,
            List.of("A killed broker keeps its records, because the operating system still has them in memory.",
                "Send a record. Cut the power of all three brokers, and only then start them again."),
            "send,wait,power-1,power-2,power-3,start-1,start-2,start-3,wait",
            "Three copies in memory are safe only if the machines do not fail together. So put them in different zones.",
            change(FLUSH, "on", "flush.messages=1",
                "Each broker forces each record to disk. That survives a blackout, but makes every write slower.")),

        new Challenge("unbreakable", "The last one", "Lose an acknowledged record with safe settings and at most one power cut.",
            "There are three copies, `acks=all`, a minimum of two in sync, and no unclean elections.", "19-high-availability",
            Setup.SAFE, EVERYTHING.withOnePowerCut(), ACKNOWLEDGED_IS_LOST,
            List.of("Get a record onto only two brokers, and let one of them forget it.",
                "Now try to make the controller choose a broker that lacks the record.",
                "We know no way. Each acknowledged record is on two brokers, and the controller waits for the one that kept it."),
            "kill-2,wait,send,wait,kill-3,power-1,start-1,start-2,wait,start-3,wait",
            "You have found a bug in the broker, which should make this impossible. Please send us the address of this game.",
            Optional.empty()));

    private Challenges() {}

    public static Optional<Challenge> named(String name) {
        return Stream.concat(ALL.stream(), Stream.of(FREE_PLAY)).filter(each -> each.name().equals(name)).findFirst();
    }

    /** Returns the request of a game with random moves. Some of them are impossible when their turn comes, and have no effect. */
    public static String randomRequest(Challenge challenge, long seed, int moves) {
        var random = new Random(seed);
        var offered = Move.every().stream().filter(move -> challenge.rules().offers(move.kind())).toList();
        var repairs = offered.stream().filter(move -> move.kind().fault() != move.kind()).toList();
        var chosen = new ArrayList<Move>();
        for (int i = 0; i < moves; i++) {
            chosen.add(random.nextInt(3) == 0 ? Move.SEND : offered.get(random.nextInt(offered.size())));
            repairs.stream().filter(repair -> random.nextInt(4) == 0).forEach(chosen::add);
            chosen.addAll(random.nextInt(4) == 0 ? List.of(Move.WAIT) : Collections.nCopies(random.nextInt(5), Move.STEP));
        }
        return new Address(challenge, seed, challenge.setup(), chosen).toString();
    }

    private static Optional<Change> change(Option option, String value, String label, String effect) {
        return Optional.of(new Change(option, value, label, effect));
    }

    /** An old leader has acknowledged a record, and while it still acts as one, so has its successor. */
    private static boolean hasTwoLeaders(Game game) {
        var scene = game.scene();
        return game.hasOldLeaderAcknowledged() && Cluster.IDS.stream().anyMatch(scene::isOldLeader)
            && scene.writes().acknowledged().stream().anyMatch(each -> each.broker() == scene.leadership().leader());
    }
}
