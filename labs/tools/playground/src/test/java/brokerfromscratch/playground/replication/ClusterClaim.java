package brokerfromscratch.playground.replication;

import static brokerfromscratch.playground.replication.NodeIds.BROKERS;
import static brokerfromscratch.playground.replication.NodeIds.NONE;

import brokerfromscratch.playground.replication.ClusterScene.Acknowledged;
import brokerfromscratch.playground.replication.ClusterScene.Leadership;
import brokerfromscratch.playground.replication.ClusterScene.Node;
import brokerfromscratch.playground.replication.ClusterScene.State;
import brokerfromscratch.playground.replication.ClusterSetup.Option;
import java.util.List;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Words of a sentence or a verdict, and the state that makes them true. */
record ClusterClaim(Pattern words, Predicate<Said> isTrue) {
    /** A place where the words were found. {@code letter} is the first record that the text names. */
    record Said(Matcher match, String letter, Witness witness) {
        List<Integer> ids(int group) {
            return BROKERS.stream().filter(id -> match.group(group).contains(id.toString())).toList();
        }

        int id() {
            return ids(1).get(0);
        }

        ClusterScene now() {
            return witness.now();
        }

        Node node() {
            return now().node(id());
        }

        List<Integer> holders() {
            return witness.last().holders(letter);
        }

        List<Integer> isr() {
            return now().leadership().isr();
        }

        int leader() {
            return now().leadership().leader();
        }

        Leadership earlier() {
            return witness.previous().scene().leadership();
        }

        boolean runs() {
            return node().state() == State.RUNNING;
        }

        boolean hasAllPromised() {
            return !now().setup().waitsForAll() || now().writes().acknowledged().stream().map(Acknowledged::value)
                .allMatch(each -> witness.ever(at -> at.holders(each).contains(id()) || at.scene().lost().contains(each)));
        }
    }

    static final List<ClusterClaim> OF_SENTENCES = List.of(
        of("# (?:acknowledges|answers|stores|copies|removes|learns)", Said::runs),
        of("# (?:stores|copies|gets the copy of) `(.)`", it -> it.witness.last().holders(it.match.group(2)).contains(it.id())),
        of("# stores ~because it is the leader", it -> it.leader() == it.id()),
        of("# stores ~because it does not know", it -> it.leader() != it.id() && it.node().leadsEpoch() != NONE),
        of("because it cannot recognise", it -> !it.now().setup().isOn(Option.IDEMPOTENCE)),
        of("already on its way when # stopped", it -> !it.runs()),
        of("because all three brokers have it", it -> it.holders().equals(BROKERS)),
        of("because it is on #, the two", it -> it.holders().containsAll(it.ids(1)) && it.isr().equals(it.ids(1))),
        of("# acknowledges ~because no other", it -> it.isr().equals(it.ids(1))),
        of("# acknowledges `.`, (?=because (?!`acks))", it -> it.isr().size() >= it.now().setup().minimum()),
        of("because `replication.factor=1`", it -> !it.now().hasReplica(2)),
        of("`min.insync.replicas=(\\d)`", it -> it.now().setup().get(Option.MINIMUM).equals(it.match.group(1))),
        of("because `acks=1`", it -> !it.now().setup().waitsForAll()),
        of("although # did not have it", it -> it.ids(1).stream().allMatch(id -> it.witness.lostPowerWith(id, it.letter, false))),
        of("because too few", it -> it.isr().size() < it.now().setup().minimum()),
        of("# answers ~because # cannot fetch", it -> it.ids(2).stream().noneMatch(id -> it.now().canTalk(id, it.id()))),
        of("# answers ~because it does not lead", it -> it.leader() != it.id()),
        of("# answers ~because it lacks an earlier", it -> it.now().writes().acknowledged().stream()
            .anyMatch(each -> !it.witness.last().holders(each.value()).contains(it.id()))),
        of("# is no longer ~because it has lost its majority", it -> !it.now().hasPartner(it.id())),
        of("#, because that broker refuses", it -> it.node().state() == State.KILLED),
        of("#, because it cannot connect", it -> it.node().isDown()),
        of("#, because that broker has been silent", it -> it.witness.hasNotTalkedForTwoSeconds(it.id(), it.now().controller())),
        of("# no longer ~because it has not caught up",
            it -> !it.node().isFenced() && it.witness.hasNotTalkedForTwoSeconds(it.id(), it.leader())),
        of("# no longer ~because it may have lost", it -> it.node().state() == State.STARTING),
        of("# counts? ~because (?:it has|they have) caught up", it -> it.isr().containsAll(it.ids(1)) && it.hasAllPromised()),
        of("because no available broker", it -> it.leader() == NONE && it.now().awaited().containsAll(it.isr())),
        of("# becomes ~because it was in sync", it -> it.earlier().isr().contains(it.id())),
        of("# becomes ~because the controller does not know", it -> it.node().isDown() && !it.node().isFenced()),
        of("# becomes ~because nothing was committed", Said::hasAllPromised),
        of("# becomes ~because `unclean", it -> it.now().setup().isOn(Option.UNCLEAN) && !it.earlier().isr().contains(it.id())),
        of("# becomes ~because it wins", it -> it.earlier().isr().isEmpty()),
        of("# removes ~because the leader's log differs",
            it -> !it.now().node(it.leader()).log().containsAll(it.witness.previous().scene().node(it.id()).log())),
        of("`(.)` is lost:", it -> !it.witness.last().holders(it.match.group(1)).contains(it.leader())));

    static final List<ClusterClaim> OF_VERDICTS = List.of(
        of("was acknowledged, (?:only )?# had it", it -> it.witness.ever(
            at -> !at.scene().isAcknowledged(it.letter) && at.holders(it.letter).equals(it.ids(1)))),
        of("was read, (?:only )?# had it", it -> it.witness.everBetween((from, to) -> !from.scene().wasRead(it.letter)
            && to.scene().wasRead(it.letter) && to.holders(it.letter).equals(it.ids(1)))),
        of("# had it(?:\\. It was)? only in memory",
            it -> it.ids(1).stream().allMatch(id -> it.witness.lostPowerWith(id, it.letter, false))),
        of("# had forced it", it -> it.ids(1).stream().allMatch(id -> it.witness.lostPowerWith(id, it.letter, true))),
        of("# still ha(?:s|ve|d)", it -> it.holders().equals(it.ids(1))),
        of("No broker has", it -> it.holders().isEmpty()),
        of("# then led without it", it -> it.leader() == it.id() && !it.holders().contains(it.id())),
        of("# lacks? it, but", it -> it.ids(1).stream().noneMatch(it.holders()::contains) && it.holders().contains(it.leader())),
        of("With `unclean", it -> it.now().setup().isOn(Option.UNCLEAN)),
        of("With `acks=1`", it -> !it.now().setup().waitsForAll()),
        of("one is enough", it -> it.witness.ever(at -> at.scene().leadership().isr().size() == 1)),
        of("on its way to # when the leader died", it -> it.witness.everBetween((from, to) ->
            !from.holders(it.letter).contains(it.id()) && to.holders(it.letter).contains(it.id())
                && from.holders(it.letter).stream().anyMatch(id -> to.scene().node(id).isDown()))),
        of("sent the record again", it -> it.witness.ever(
            at -> at.scene().writes().current().equals(it.letter) && at.scene().writes().attempt().number() > 1)),
        of("the leader rejected", it -> it.witness.ever(at -> at.scene().writes().attempt().failure().startsWith("NOT_ENOUGH"))),
        of("No record was acknowledged", it -> it.now().writes().acknowledged().isEmpty()),
        of("start #", it -> it.ids(1).stream().allMatch(id -> it.now().node(id).isDown())),
        of("no working leader", it -> it.leader() == NONE || it.now().node(it.leader()).state() != State.RUNNING
            || it.now().node(it.leader()).leadsEpoch() == NONE),
        of("needs two", it -> !it.now().hasMajority()),
        of("# counts? as in sync", it -> it.isr().containsAll(it.ids(1))),
        of("` requires", it -> it.isr().size() < it.now().setup().minimum()),
        of("That is enough", it -> it.isr().size() >= it.now().setup().minimum()),
        of("at offsets", it -> it.witness.last().files().get(0).stream().filter(it.letter::equals).count() > 1),
        of("Only # acts", it -> it.now().brokers(node -> node.leadsEpoch() != NONE).equals(it.ids(1))),
        of("Since # was replaced", it -> it.leader() != it.id() && it.node().leadsEpoch() != NONE),
        of("#, which came back without `(.)`", it -> it.witness.ever(at -> at.scene().leadership().leader() == NONE
            && at.scene().isAcknowledged(it.match.group(2)) && !at.holders(it.match.group(2)).contains(it.id()))));

    /** In the words, {@code #} stands for one or more brokers, and {@code ~} for any part of a sentence. */
    private static ClusterClaim of(String words, Predicate<Said> isTrue) {
        var pattern = words.replace("#", "[Bb]rokers? (\\d(?:(?:,| and| or) \\d)*)").replace("~", "[^.]*");
        return new ClusterClaim(Pattern.compile(pattern), isTrue);
    }
}
