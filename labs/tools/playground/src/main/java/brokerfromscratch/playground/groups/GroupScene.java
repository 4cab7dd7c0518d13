package brokerfromscratch.playground.groups;

import brokerfromscratch.playground.game.BoardScene;
import brokerfromscratch.playground.game.Words;
import brokerfromscratch.playground.groups.ConsumerState.Standing;
import brokerfromscratch.playground.groups.Event.Kind;
import brokerfromscratch.playground.groups.GroupSetup.Commit;
import brokerfromscratch.recording.Scene;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.stream.IntStream;

/**
 * The topic and its group at one moment.
 *
 * @param routes    the partition to which each key goes now
 * @param committed as the coordinator reports them
 * @param silent    the consumers of which the coordinator still lists a silent process, with the seconds of silence
 */
record GroupScene(GroupSetup setup, GroupRules rules, int partitions, List<Integer> routes, List<Reading> records,
        SortedMap<Integer, Integer> committed, List<ConsumerState> consumers, SortedMap<Integer, Integer> silent,
        boolean isRebalancing, boolean isAtRest, Events events) implements BoardScene {
    ConsumerState consumer(int id) {
        return consumers.get(id - 1);
    }

    List<ConsumerState> running() {
        return consumers.stream().filter(each -> each.life().isUp()).toList();
    }

    /** Returns how many partitions the topic can get in this game. */
    int mostPartitions() {
        return rules.mayAddPartition() ? GroupSetup.MOST_PARTITIONS : partitions;
    }

    List<Reading> log(int partition) {
        return records.stream().filter(record -> record.partition() == partition).toList();
    }

    Optional<ConsumerState> owner(int partition) {
        return consumers.stream().filter(each -> each.owns(partition)).findFirst();
    }

    /** Returns the records in the order in which they were processed, with repetitions. */
    List<Reading> processed() {
        return events.of(Kind.PROCESSED).list().stream().map(Event::record).toList();
    }

    boolean isTaken(Reading record) {
        return consumers.stream().anyMatch(each -> each.unfinished().contains(record));
    }

    /** Returns the records that nobody has processed, and nobody will, because the group has moved past them. */
    List<Reading> skipped() {
        var processed = processed();
        return records.stream().filter(record -> !processed.contains(record) && !isTaken(record) && !mayGoBack(record)
            && isPassed(record)).toList();
    }

    boolean isCommitted(Reading record) {
        return record.offset() < committed.getOrDefault(record.partition(), 0);
    }

    private boolean isPassed(Reading record) {
        return committed.containsKey(record.partition()) ? isCommitted(record) : resetPast(record).isPresent();
    }

    /** Returns true if a late commit can still set the group back to this record, as {@code group.protocol=consumer} allows. */
    private boolean mayGoBack(Reading record) {
        return !setup.isClassic() && setup.commits(Commit.AFTER) && consumers.stream().anyMatch(each -> !each.batch().isEmpty()
            && each.positions().getOrDefault(record.partition(), Integer.MAX_VALUE) <= record.offset());
    }

    /** Returns the first time that {@code auto.offset.reset} made a consumer start after this record. */
    Optional<Event> resetPast(Reading record) {
        return events.of(Kind.RESET).past(record).first();
    }

    /** Returns a sentence if a consumer had this record only because of {@code auto.offset.reset}, or else an empty text. */
    String remarkOnReset(Event event, Reading record) {
        var start = events.before(event).of(Kind.RESUMED, Kind.RESET).by(event.consumer()).in(record.partition()).last();
        if (setup.resetsToLatest() || start.filter(each -> each.is(Kind.RESET)).isEmpty()) {
            return "";
        }
        return "No offset was committed, so `auto.offset.reset=earliest` chose the start (Kafka's default is `latest`).";
    }

    /** Returns a later record of the same key that was processed before the first time that this one was. */
    Optional<Reading> overtaker(Reading record) {
        var processed = processed();
        return processed.subList(0, Math.max(0, processed.indexOf(record))).stream().filter(record::precedes).findFirst();
    }

    /** Returns the consumers that keep a classic rebalance waiting: those that are busy, or else those that are silent. */
    List<Integer> awaited() {
        if (!isRebalancing || !setup.isClassic()) {
            return List.of();
        }
        var late = consumers.stream().filter(each -> each.standing() == Standing.MEMBER).toList();
        return late.isEmpty() ? List.copyOf(silent.keySet())
            : late.stream().filter(each -> !each.batch().isEmpty()).map(ConsumerState::id).toList();
    }

    boolean hasConsumer(Standing standing) {
        return consumers.stream().anyMatch(each -> each.standing() == standing);
    }

    /** Returns true if the reader has started a consumer, beyond those with which the game began. */
    boolean hasStartedAny() {
        return events.of(Kind.STARTED).size() > rules.running();
    }

    String state() {
        if (isRebalancing) {
            return "rebalancing";
        }
        var hasMembers = !silent.isEmpty() || hasConsumer(Standing.MEMBER) || hasConsumer(Standing.WAITING);
        if (!hasMembers) {
            return "empty";
        }
        return events.endInRebalance() ? "handing over" : "stable";
    }

    @Override
    public List<String> facts() {
        var facts = new ArrayList<>(List.of("the group is " + state()));
        IntStream.range(0, partitions).forEach(partition -> facts.add(describe(partition)));
        consumers.forEach(each -> facts.add("consumer " + each.id() + ": " + (each.isSlow() ? "slow, " : "")
            + each.activity(setup)));
        facts.add("processed: " + names(processed()));
        facts.add("never processed: " + names(skipped()));
        return facts;
    }

    private String describe(int partition) {
        var commit = committed.containsKey(partition) ? "committed offset " + committed.get(partition) : "no committed offset";
        var position = owner(partition).map(each -> "consumer " + each.id() + " at position " + each.positions().get(partition));
        return "partition " + partition + " has " + names(log(partition)) + ", ends at " + log(partition).size() + ", " + commit
            + ", " + position.orElse("no owner");
    }

    private static String names(List<Reading> records) {
        return Words.listed(records.stream().map(Reading::name).toList());
    }

    @Override
    public String svg(Scene before) {
        return new GroupPicture(this, new NarrowLayout(mostPartitions(), rules.mostConsumers())).svg();
    }

    @Override
    public String wideSvg(Scene before) {
        return new GroupPicture(this, new WideLayout(mostPartitions(), rules.mostConsumers())).svg();
    }
}
