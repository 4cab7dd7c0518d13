package ownbroker.checks.rules;

import java.io.IOException;
import java.util.Collection;
import java.util.List;
import java.util.TreeMap;
import org.apache.kafka.common.message.DeleteTopicsRequestData;
import org.apache.kafka.common.message.OffsetCommitRequestData;
import org.apache.kafka.common.message.OffsetCommitRequestData.OffsetCommitRequestPartition;
import org.apache.kafka.common.message.OffsetCommitRequestData.OffsetCommitRequestTopic;
import org.apache.kafka.common.message.ProduceRequestData;
import org.apache.kafka.common.message.ProduceRequestData.PartitionProduceData;
import org.apache.kafka.common.message.ProduceRequestData.TopicProduceData;

/** Sends a single broker all kinds of changes. A second {@code State} gets them directly, and shows what each must do. */
final class CommitSituations extends Situations {
    private final boolean canProduce;
    private Yours node;
    private Yours twin;
    private MemoryFile file;

    CommitSituations(Scenario test) {
        super(test);
        canProduce = canProduce();
    }

    /** Produce needs other tasks, which may be open or wrong. */
    private static boolean canProduce() {
        var state = Yours.create("State");
        state.call("apply", parsed(Scenario.request("readings")));
        try {
            state.call("apply", parsed(produce(1, 5)));
            return true;
        } catch (AssertionError inAnotherTask) {
            return false;
        }
    }

    void commitEntry() throws IOException {
        generate(12, () -> {
            var data = test.newFolder();
            node = Yours.create("SingleNode", Scenario.settings(data), Yours.create("State"));
            file = MemoryFile.putInto(test.closedLater(node.part("journal")), data);
            twin = Yours.create("State");
            tell("A client creates the topic readings.");
            commit(Scenario.request("readings"), true);
            for (int index = 0, count = dice.laterOneIn(4) ? 150 : dice.size(3, 20); index < count; index++) {
                sandbox.pass(dice.oneOf(0, 1, 5_000));
                anyChange("topic-" + index);
            }
            expectReplay();
        });
    }

    private void anyChange(String newTopic) {
        if (canProduce && dice.oneIn(2)) {
            var acks = dice.oneOf(-1, 0, 1);
            var bytes = dice.laterOneIn(40) ? dice.oneOf(70_000, 1_048_500) : dice.oneOf(5, 5, 5_000);
            for (int left = dice.oneOf(1, 1, 2); left > 0; left--) {
                tell("A producer without an id sends a reading of %d bytes, with acks=%d.", bytes, acks);
                commit(produce(acks, bytes), true);
            }
        } else if (Yours.has("State", "offsets") && dice.oneIn(3)) {
            tell("A group commits an offset.");
            var offset = new OffsetCommitRequestPartition().setCommittedOffset(file.length());
            var topic = new OffsetCommitRequestTopic().setName("readings").setPartitions(List.of(offset));
            commit(Scenario.bytesOf(new OffsetCommitRequestData().setGroupId("monitors").setTopics(List.of(topic)), 7), true);
        } else if (dice.oneIn(4)) {
            tell("A client asks for readings again.");
            commit(Scenario.request("readings"), false);
        } else {
            var isMixed = dice.oneIn(2);
            tell(isMixed ? "A client asks for readings again, and for %s." : "A client creates %s.", newTopic);
            commit(isMixed ? Scenario.request("readings", newTopic) : Scenario.request(newTopic), true);
            if (!dice.oneIn(4)) {
                tell("A client deletes %s.", newTopic);
                commit(Scenario.bytesOf(new DeleteTopicsRequestData().setTopicNames(List.of(newTopic)), 3), true);
            }
        }
    }

    /** A request that changes nothing needn't be stored. */
    private void commit(byte[] request, boolean isChange) {
        var journal = node.part("journal");
        int before = (int) journal.call("size");
        var applied = sandbox.callsOf("State.apply");
        var response = node.call("commit", parsed(request));
        expect("the number of times it was applied", 1, sandbox.callsOf("State.apply") - applied, "A change is made only once.");
        expect("the response", twin.call("apply", parsed(request)), response, "The client must learn what its request has done.");
        expectBetween("the number of entries", before + (isChange ? 1 : 0), before + 1, (int) journal.call("size"),
            "A new process knows only what it finds in the journal.", "The replay carries out every entry.");
        if (isChange && file.forcedLength() < file.length()) {
            fail("This change wasn't on the disk yet when commitEntry returned.",
                "Clients can see it from now on, so it must survive a power loss.");
        }
    }

    private void expectReplay() {
        tell("The broker is killed, and starts again.");
        var journal = node.part("journal");
        var state = Yours.create("State");
        for (int index = 0; index < (int) journal.call("size"); index++) {
            var entry = journal.get("read", index);
            expect("the term of entry " + index, 0, entry.call("term"), "The entry must be stored as commit has made it.");
            new Yours(entry.object(), state.object()).call("applyTo", state);
        }
        expect("the topics, with their end offsets", inWords(twin), inWords(state), "The replay must reach the same state.");
    }

    private static Object inWords(Yours state) {
        var topics = state.get("topics");
        var ends = new TreeMap<Object, Object>();
        for (var name : (Collection<?>) topics.call("names")) {
            ends.put(name, topics.get("partition", name, 0).call("endOffset"));
        }
        return ends;
    }

    private static byte[] produce(int acks, int valueBytes) {
        var data = new ProduceRequestData().setAcks((short) acks);
        data.topicData().add(new TopicProduceData().setName("readings")
            .setPartitionData(List.of(new PartitionProduceData().setRecords(Batches.plain(0, 1, valueBytes)))));
        return Scenario.bytesOf(data, 8);
    }

    /** Parses a copy, because storing a batch writes into the request's bytes. */
    private static Object parsed(byte[] request) {
        return Yours.callStatic("Request", "parse", (Object) request.clone());
    }
}
