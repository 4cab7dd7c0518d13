package minibroker.offset;

import static brokerfromscratch.testkit.check.Expect.expect;

import brokerfromscratch.testkit.random.From;
import brokerfromscratch.testkit.random.OneOf;
import brokerfromscratch.testkit.random.UpTo;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.protocol.Errors;

/** The random calls of step 1, for the groups g0, g1 and g2. {@code a0} is partition 0 of the topic a. */
public final class CommittedOffsetsCalls {
    private final TestLog log = new TestLog();
    private final CommittedOffsets offsets = new CommittedOffsets(log);
    private final List<Errors> answers = new ArrayList<>();

    /** Returns the records that the log has received. */
    public List<String> commit(@UpTo(2) int group, @OneOf({"a0", "a1", "a0 b0", "a1 a0 b0"}) String partitions,
            @From(0) long offset, @OneOf({"", "x"}) String metadata) {
        var values = new LinkedHashMap<TopicPartition, OffsetAndMetadata>();
        partitions(partitions).forEach(partition -> values.put(partition, new OffsetAndMetadata(offset, 5, metadata, 1_000)));
        return recordsOf(() -> offsets.commit("g" + group, values, answers::add));
    }

    /** Returns the records that the log has received. */
    public List<String> delete(@UpTo(2) int group, @OneOf({"a0", "a1", "a0 b0"}) String partitions) {
        return recordsOf(() -> offsets.delete("g" + group, partitions(partitions), answers::add));
    }

    /** The log replays the records that it has received. */
    public void replay() {
        log.write(offsets);
    }

    /** The log answers the oldest call. Returns the answers that members get. */
    public List<Errors> answer(boolean rejects) {
        answers.clear();
        log.answer(rejects ? Errors.NOT_COORDINATOR : Errors.NONE);
        return List.copyOf(answers);
    }

    /** Returns the records that the log has received. */
    public List<String> drop(@OneOf({"g0", "g1", "g0 g1", "g1 g2"}) String groups) {
        return recordsOf(() -> offsets.drop(groups::contains));
    }

    private static List<TopicPartition> partitions(String names) {
        return Stream.of(names.split(" ")).map(name -> new TopicPartition(name.substring(0, 1), name.charAt(1) - '0')).toList();
    }

    private List<String> recordsOf(Runnable call) {
        var before = log.waiting.size();
        answers.clear();
        call.run();
        expect("the answers before the log has answered", answers).toBe(List.of());
        return log.waiting.stream().skip(before).map(record -> record.groupId() + " " + shown(record.partition(), record.value()))
            .sorted().toList();
    }

    private static String shown(TopicPartition partition, OffsetAndMetadata value) {
        return partition.topic() + partition.partition() + "=" + (value == null ? null : value.offset() + value.metadata());
    }

    @Override
    public String toString() {
        return IntStream.range(0, 3).mapToObj(group -> "g" + group + " " + offsets.offsets("g" + group).entrySet().stream()
            .map(each -> shown(each.getKey(), each.getValue())).sorted().toList()).collect(Collectors.joining(", "));
    }
}
