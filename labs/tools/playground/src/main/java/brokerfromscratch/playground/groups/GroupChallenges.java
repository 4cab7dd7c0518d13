package brokerfromscratch.playground.groups;

import brokerfromscratch.playground.game.Address;
import brokerfromscratch.playground.game.Challenge;
import brokerfromscratch.playground.game.Challenge.Change;
import brokerfromscratch.playground.game.Finding;
import brokerfromscratch.playground.game.Game;
import brokerfromscratch.playground.game.Guide.Prompt;
import brokerfromscratch.playground.game.Series;
import brokerfromscratch.playground.game.Series.Term;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;

/** The challenges about keys, offsets and groups, from the easiest on. */
public final class GroupChallenges {
    private static final GroupSetup USUAL = GroupSetup.USUAL;

    static final List<GroupChallenge> ALL = List.of(
        new GroupChallenge("bookmark", "The bookmark", "Restart a consumer, and miss nothing.",
            "A topic is split into partitions. A record's key, here the cargo of a container, decides which one it goes to.",
            "07-groups", USUAL, GroupRules.consumers(1, 1).guidedBy(
                new Prompt("Begin with a record.", "Send apples", "send-a", "Its place in the row is its offset."),
                new Prompt("Where does another key go?", "Send cherries", "send-c", "A commit saves all positions."),
                new Prompt("Which mark survives a stop?", "Stop consumer 1", "stop-1", "The position was in its memory."),
                new Prompt("The ships keep writing.", "Send apples", "send-a", "Same key, same partition."),
                new Prompt("Where will it begin?", "Start consumer 1", "start-1", "It asks for the committed offsets.")),
            DeliveryGoals::resumed, List.of("Press the coloured button, and watch the two marks of partition 0."),
            "send-a,wait,send-c,wait,stop-1,wait,send-a,wait,start-1,wait", change("commit", "never", "no commits")),

        new GroupChallenge("idle-consumer", "One too many", "Add a consumer that does not help.",
            "The consumers of a group share its partitions. When one comes or goes, they divide them again: a rebalance.",
            "07-groups", USUAL, GroupRules.consumers(1, 4), new IdleConsumerGoal(),
            List.of("Can two consumers share one partition?", "Add consumers until there are more of them than partitions."),
            "start-2,wait,start-3,wait,start-4,wait", change("partitions", "4", "four partitions")),

        new GroupChallenge("processed-twice", "The second alarm", "Get a record processed twice.",
            "Each consumer takes a batch of records, processes them, and then commits. Click a consumer to disturb it.",
            "07-groups", USUAL, GroupRules.consumers(2, 3), DeliveryGoals::twice,
            List.of("The next owner of a partition starts at the committed offset. When is that behind the work?",
                "Time waits while a menu is open. A slow consumer with three records gives you even longer.",
                "Send apples. Crash consumer 1 as soon as it has processed the record, before it commits."),
            "send-a,step2,crash-1,wait", change("commit", "before", "the commit first")),

        new GroupChallenge("never-processed", "The missing alarm", "Make the group skip a record for ever.",
            "To avoid duplicates, these consumers commit a batch first, and process it afterwards.",
            "09-offsets", USUAL.with("commit", "before"), GroupRules.consumers(2, 3), DeliveryGoals::never,
            List.of("When is the committed offset ahead of the work?",
                "Slow down consumer 1, and send apples. Crash the consumer while it works on the record."),
            "slow-1,send-a,step2,crash-1,wait", change("commit", "after", "the commit last")),

        new GroupChallenge("skipped", "A late start", "Skip a record without a crash.",
            "This consumer commits after its work, and has Kafka's default, `auto.offset.reset=latest`.",
            "09-offsets", USUAL.with("reset", "latest"), GroupRules.consumers(1, 3).withoutCrashes().addingPartitions(),
            DeliveryGoals::skipped,
            List.of("Where does a consumer start in a partition that has no committed offset?",
                "A new group has no committed offsets, and neither has a new partition.",
                "Add a partition, and send dates before the consumer has noticed it."),
            "add-partition,send-d,wait", change("reset", "earliest", "auto.offset.reset=earliest")),

        new GroupChallenge("quiet-restart", "Back in a moment", "Restart a consumer without stopping the others.",
            "Each consumer has a `group.instance.id`, which makes it a static member. A session ends after 6 seconds of silence.",
            "07-groups", USUAL.with("static", "on"), GroupRules.consumers(3, 3), new QuietRestartGoal(),
            List.of("How long does the coordinator keep the place of a silent member?",
                "Stop consumer 2, and start it again before its session ends. Time waits while a menu is open."),
            "stop-2,step3,start-2,wait", change("static", "off", "no instance ids")),

        new GroupChallenge("keep-reading", "No pause", "Let a consumer take a record in the middle of a rebalance.",
            "This group rebalances cooperatively: a consumer keeps its partitions while it joins again.",
            "08-assignment", USUAL.with("protocol", "cooperative"), GroupRules.consumers(2, 3), new KeepReadingGoal(),
            List.of("Add a consumer, and send a record once the rebalance has begun. Pause and Step give you time.",
                "A rebalance lasts longer if a member is busy, because it joins again only between two batches.",
                "Slow down consumer 2, send it three cherries, and add a consumer. Send apples once the group is rebalancing."),
            "slow-2,burst-c,step,start-3,step3,send-a,wait", change("protocol", "eager", "eager rebalances")),

        new GroupChallenge("endless-rebalance", "Round and round", "Make the group rebalance for ever, without a crash.",
            "A consumer leaves the group if it does not poll for `max.poll.interval.ms`, which is 8 seconds here.",
            "10-clients", USUAL.with("interval", "8000"), GroupRules.consumers(2, 3).withoutCrashes(), new EndlessRebalanceGoal(),
            List.of("A consumer polls only between two batches. How long can a batch take?",
                "A consumer that takes over must not do any better.",
                "Slow down both consumers. Then click a key, and send three records together."),
            "slow-1,slow-2,burst-a,wait", change("records", "1", "max.poll.records=1")),

        new GroupChallenge("wrong-order", "Overtaken", "Process a key's records out of order.",
            "A key's partition is its hash, modulo the number of partitions. These consumers take one record at a time.",
            "10-clients", USUAL.with("records", "1"), GroupRules.consumers(2, 3).addingPartitions(), new OrderGoal(),
            List.of("A partition is read in order. How can one key get into two of them?",
                "The older record must still be waiting when the newer one is processed.",
                "Slow down consumer 1, and send three apples. Add a partition, and send apples again."),
            "slow-1,burst-a,step,add-partition,send-a,wait", change("partitioner", "fixed", "a fixed partitioner")),

        new GroupChallenge("free-group", "Free play", "Disturb the group however you like.",
            "All moves are allowed. If you change a setting, your moves so far are played again with it.",
            "07-groups", USUAL, GroupRules.consumers(2, 4).addingPartitions(), scene -> Finding.NOTHING, List.of(),
            "burst-a,wait,start-3,wait,stop-1,send-b,wait", Optional.empty()));

    public static final Series SERIES = new Series("Consumers", ALL, List.of(
        new Term("a1", "entry epoch-0", "The first record with the key apples. The number below it is its offset."),
        new Term("a1", "entry epoch-0 committed", "Processed."),
        new Term("a1", "entry wrong", "Processed more than once, or after a newer record of its key."),
        new Term("a1", "entry removed", "Never processed: the group has moved past it."),
        new Term("end", "", "The offset that the partition's next record will get."),
        new Term("position", "", "The offset that the owner takes next. It is only in that consumer's memory."),
        new Term("committed", "", "The offset at which the next owner will start. The broker stores it."),
        new Term("coordinator", "", "The part of the broker that knows the group's members and committed offsets."),
        new Term("poll loop", "", "Take a batch, process it, commit. The loop is a model; the broker is the real one.")));

    private GroupChallenges() {}

    /** Returns the request of a game with random moves and settings. A move that is impossible at its turn has no effect. */
    public static String randomRequest(Challenge challenge, long seed, int moves) {
        var random = new SplittableRandom(seed);
        var address = new Address(challenge, seed, Address.of(challenge).settings(), List.of());
        for (var setting : challenge.settings()) {
            if (random.nextBoolean()) {
                address = address.with(setting.key(), setting.choices().get(random.nextInt(setting.choices().size())));
            }
        }
        var chosen = new ArrayList<String>();
        for (int i = 0; i < moves; i++) {
            chosen.add(Move.ALL.get(random.nextInt(Move.ALL.size())).toString());
            if (random.nextInt(3) == 0) {
                chosen.add(new Move(Action.START, 1 + random.nextInt(GroupSetup.MOST_CONSUMERS)).toString());
            }
            chosen.addAll(random.nextInt(8) == 0 ? List.of(Game.WAIT) : Collections.nCopies(random.nextInt(4), Game.STEP));
        }
        return address.with(chosen).toString();
    }

    private static Optional<Change> change(String key, String value, String label) {
        return Optional.of(new Change(key, value, label));
    }
}
