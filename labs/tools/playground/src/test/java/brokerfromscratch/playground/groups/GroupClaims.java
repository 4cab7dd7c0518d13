package brokerfromscratch.playground.groups;

import static org.assertj.core.api.Assertions.assertThat;

import brokerfromscratch.playground.groups.ConsumerState.Life;
import brokerfromscratch.playground.groups.ConsumerState.Standing;
import brokerfromscratch.playground.groups.GroupSetup.Commit;
import java.util.Collections;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Checks sentences against the states of a game: logs, positions, batches, and what the coordinator has reported. The sentences
 * come from the game's events, so this is a second way to the same facts. A sentence that no rule knows fails.
 */
final class GroupClaims {
    private static final Pattern NUMBER = Pattern.compile("(?<![a-d\\d])\\d+");
    private static final Pattern RECORD = Pattern.compile("`([a-d]\\d)`");

    /** The first rule whose pattern occurs in a sentence decides. */
    private record Rule(String pattern, BooleanSupplier isTrue) {}

    private final List<GroupScene> scenes;                 // one for each move and each second
    private final GroupScene now;
    private final GroupScene before;
    private String text;
    private List<Integer> numbers;
    private List<Reading> named;

    GroupClaims(List<GroupScene> scenes) {
        this.scenes = scenes;
        now = scenes.get(scenes.size() - 1);
        before = scenes.get(scenes.size() - 2);
    }

    void checkNews(String sentences) {
        var subject = "";
        for (var sentence : sentences.split("(?<=\\.) (?!It has not committed|Nobody tells|Old rec|The producer now|No key)")) {
            read(sentence.replaceFirst("^It", subject));
            subject = text.substring(0, "Consumer 1".length());
            assertThat(holds(news())).as("%s%nbefore: %s%nnow: %s", text, before.facts(), now.facts()).isTrue();
        }
    }

    void checkVerdict(String verdict) {
        read(verdict);
        assertThat(holds(verdicts())).as("%s%n%s", text, now.facts()).isTrue();
    }

    private List<Rule> news() {
        return List.of(
            new Rule("hashes the key", () -> now.log(n(0)).subList(n(1), now.log(n(0)).size()).equals(named)),
            new Rule("You add", () -> now.partitions() == n(0) + 1 && says("No key") == now.routes().equals(before.routes())),
            new Rule("You start", () -> it().life() == Life.RUNNING),
            new Rule("You stop", () -> it().life() == (says("first finishes") ? Life.STOPPING : Life.STOPPED)),
            new Rule("You crash", () -> it().life() == Life.CRASHED && was().unfinished().containsAll(named)),
            new Rule("for each record", () -> it().isSlow() == says("now needs")),
            new Rule("and takes", () -> it().batch().containsAll(named)
                && (!says("position") || it().positions().containsValue(n(numbers.size() - 1)))),
            new Rule("processes", () -> was().unfinished().get(0).equals(r(0)) && !it().unfinished().contains(r(0))
                && (says("been processed") ? times(r(0)) >= (says("twice") ? 2 : n(1)) : !before.processed().contains(r(0)))
                && (!says("newer") || isOvertaken(r(0), r(1))) && (!says("not committed") || !isCommitted(now, r(0)))),
            new Rule("commits offset", () -> now.committed().get(n(2)) == n(1)),
            new Rule("commits its", () -> !now.committed().isEmpty()),
            new Rule("cannot commit", () -> before.isRebalancing() || now.isRebalancing()),
            new Rule("fails, because|has not polled", () -> it().standing() == Standing.OUTSIDE),
            new Rule("to join|joins? again", () -> it().standing() != Standing.OUTSIDE),
            new Rule(" gets ", () -> rest().allMatch(each -> it().owns(each) && !was().owns(each))),
            new Rule("gives up", () -> rest().allMatch(each -> was().owns(each) && !it().owns(each))),
            new Rule("lost its partitions", () -> !was().positions().isEmpty() && was().standing() == Standing.OUTSIDE),
            new Rule("still in use", () -> before.silent().containsKey(n(0))),
            new Rule("keeps its place", () -> now.silent().containsKey(n(0))),
            new Rule("leaves the group|exits", () -> it().life() == Life.STOPPED),
            new Rule("has grown", () -> now.partitions() > now.setup().partitions()),
            new Rule("no committed offset", () -> !before.committed().containsKey(n(0))
                && says(now.setup().resetsToLatest() ? "reset=latest.* end" : "reset=earliest.* beginning")),
            new Rule("from its committed", () -> now.committed().get(n(0)) == n(1) || before.committed().get(n(0)) == n(1)),
            new Rule("A rebalance begins|another round", () -> now.isRebalancing() && !before.isRebalancing()),
            new Rule("rebalance waits", () -> now.isRebalancing()
                && (says("batch") ? !it().batch().isEmpty() : now.silent().containsKey(n(0)))),
            new Rule("of silence", () -> before.silent().containsKey(n(0))),
            new Rule("Nobody will ever", () -> named.stream().allMatch(each -> times(each) == 0)),
            new Rule("it all repeats", () -> !now.isAtRest()));
    }

    private List<Rule> verdicts() {
        return List.of(
            new Rule("from offset", () -> times(r(0)) > 1 && n(numbers.size() - 1) <= r(0).offset()
                && (!says("but crashed") || wentDown(n(0), Life.CRASHED, then -> !isCommitted(then, r(0))))),
            new Rule("and crashed before", () -> times(r(0)) == 0 && wentDown(n(0), Life.CRASHED,
                then -> then.consumer(n(0)).unfinished().contains(r(0)) && isCommitted(then, r(0)))),
            new Rule("start at the end", () -> times(r(0)) == 0 && now.setup().resetsToLatest()
                && ever(then -> then.records().contains(r(0)) && !then.committed().containsKey(n(0)))
                && ever(then -> then.owner(n(0)).filter(owner -> owner.id() == n(1)).isPresent())),
            new Rule("had not committed it either", () -> wentDown(n(0), Life.CRASHED, then -> then.isTaken(r(0)))
                && !now.setup().commits(Commit.BEFORE) && (!says("took it again") || times(r(0)) > 0)),
            new Rule("both processed and",
                () -> wentDown(n(0), Life.CRASHED, then -> then.processed().contains(r(0)) && isCommitted(then, r(0)))),
            new Rule("had not taken any", () ->
                wentDown(n(0), says("crashed") ? Life.CRASHED : Life.STOPPED, then -> then.consumer(n(0)).batch().isEmpty())),
            new Rule("without a commit", () -> ever(then -> then.processed().contains(r(0)) && !isCommitted(then, r(0)))),
            new Rule("stopped cleanly", () -> wentDown(n(0), Life.STOPPED, then -> then.consumer(n(0)).unfinished().isEmpty())),
            new Rule("Each record was processed once", () -> now.records().stream().allMatch(each -> times(each) == 1)),
            new Rule("stable again", () -> now.state().equals("stable")),
            new Rule("No consumer is running", () -> now.running().isEmpty()),
            new Rule("already had a position", () -> ever(then -> !then.records().contains(r(0))
                && then.owner(n(1)).filter(owner -> owner.id() == n(0)).isPresent())),
            new Rule("did not apply", () -> now.committed().containsKey(n(0))),
            new Rule("at its beginning", () -> !now.setup().resetsToLatest() && times(r(0)) > 0),
            new Rule("Nobody has got", () -> now.owner(n(0)).isEmpty()),
            new Rule("was processed before", () -> isOvertaken(r(1), r(0))
                && says("Adding") == (r(0).partition() != r(1).partition())),
            new Rule("was done first", () -> r(0).precedes(r(1)) && !isOvertaken(r(0), r(1))
                && r(0).partition() != r(1).partition()),
            new Rule("For each key", () -> now.processed().stream().map(each -> each.key() + " " + each.partition()).distinct()
                .count() == now.processed().stream().map(Reading::key).distinct().count()),
            new Rule("The group has", () -> now.running().size() == n(0) && now.partitions() == n(1)
                && says("spare") == now.running().stream().anyMatch(each -> each.positions().isEmpty())),
            new Rule("for ever", () -> it().isSlow() ? n(1) == it().batch().size() * GroupSetup.SLOW_SECONDS
                : n(1) == it().batch().size()),
            new Rule("ran out of time|Nobody was too slow", () -> says("ran out") == ever(then -> then.consumers().stream()
                .anyMatch(each -> !each.positions().isEmpty() && each.standing() == Standing.OUTSIDE))),
            new Rule("all the time", () -> now.consumers().stream().anyMatch(this::othersKeptReading)
                && (!says("came back") || now.setup().isStatic() && !it().positions().isEmpty())),
            new Rule("had to give up|stopped reading, too", () -> says("Without a `group") != now.setup().isStatic()
                || says("silent")),
            new Rule("No other consumer", () -> ever(then -> then.consumers().stream()
                .allMatch(each -> each.id() == n(0) || each.positions().keySet().stream().noneMatch(each::owns)))),
            new Rule("still down|has no partition", () -> it().positions().isEmpty() && says("down") != it().life().isUp()),
            new Rule("while the group was", () -> now.isRebalancing() && it().batch().containsAll(named)
                && !now.setup().isEager()),
            new Rule("before the rebalance was over", () -> isInRebalance(before) && it().batch().containsAll(named)
                && !now.setup().isEager()),
            new Rule("No record has been taken", () -> now.processed().isEmpty()),
            new Rule("the last rebalance", () -> !now.isRebalancing() && ever(then -> then.isTaken(r(0)))
                && says("eager") == now.setup().isEager()));
    }

    private static boolean isInRebalance(GroupScene scene) {
        return scene.isRebalancing() || scene.state().equals("handing over") && !scene.isAtRest();
    }

    private boolean holds(List<Rule> rules) {
        return rules.stream().filter(rule -> says(rule.pattern)).limit(1).anyMatch(rule -> rule.isTrue.getAsBoolean());
    }

    private void read(String sentence) {
        text = sentence;
        numbers = NUMBER.matcher(text).results().map(each -> Integer.valueOf(each.group())).toList();
        named = RECORD.matcher(text).results()
            .flatMap(each -> now.records().stream().filter(record -> record.name().equals(each.group(1)))).toList();
    }

    private boolean says(String pattern) {
        return Pattern.compile(pattern).matcher(text).find();
    }

    /** Returns the sentence's number with this index. */
    private int n(int index) {
        return numbers.get(index);
    }

    /** Returns the sentence's record with this index. */
    private Reading r(int index) {
        return named.get(index);
    }

    private Stream<Integer> rest() {
        return numbers.stream().skip(1);
    }

    /** Returns the consumer with which the sentence begins. */
    private ConsumerState it() {
        return now.consumer(n(0));
    }

    private ConsumerState was() {
        return before.consumer(n(0));
    }

    private int times(Reading record) {
        return Collections.frequency(now.processed(), record);
    }

    private boolean isOvertaken(Reading older, Reading newer) {
        return older.key() == newer.key() && now.records().indexOf(older) < now.records().indexOf(newer)
            && now.processed().indexOf(older) > now.processed().indexOf(newer);
    }

    private static boolean isCommitted(GroupScene scene, Reading record) {
        return scene.committed().getOrDefault(record.partition(), 0) > record.offset();
    }

    /** Returns true if, since this consumer was last down, those that are said to have kept partitions have always had some. */
    private boolean othersKeptReading(ConsumerState restarted) {
        var others = NUMBER.matcher(text.replaceFirst(".*Consumers? (.*) kept.*", "$1")).results()
            .map(each -> Integer.valueOf(each.group())).toList();
        var down = IntStream.range(0, scenes.size()).filter(i -> scenes.get(i).consumers().stream()
            .anyMatch(each -> each.id() == restarted.id() && !each.life().isUp())).max();
        return down.isPresent() && !restarted.positions().isEmpty() && scenes.subList(down.getAsInt(), scenes.size() - 1).stream()
            .allMatch(then -> then.consumers().stream().filter(each -> others.contains(each.id()))
                .noneMatch(each -> each.positions().isEmpty()));
    }

    private boolean ever(Predicate<GroupScene> test) {
        return scenes.stream().anyMatch(test);
    }

    /** Returns true if a process of this consumer ended in this way, directly after a scene that passes the test. */
    private boolean wentDown(int id, Life how, Predicate<GroupScene> test) {
        return IntStream.range(1, scenes.size())
            .anyMatch(i -> scenes.get(i - 1).running().stream().anyMatch(each -> each.id() == id)
            && scenes.get(i).consumer(id).life() == how && test.test(scenes.get(i - 1)));
    }
}
