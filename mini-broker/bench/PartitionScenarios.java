import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.apache.kafka.common.TopicPartition;

/** Scenarios with thousands of partitions. */
final class PartitionScenarios {
    static final List<Scenario> ALL = List.of(new Scenario("topics", PartitionScenarios::topics));

    private PartitionScenarios() {
    }

    private static void topics(ScenarioRun run) throws Exception {
        var partitions = new ArrayList<TopicPartition>();
        run.measure("create 1,000 topics of three partitions, and write to each", () -> {
            partitions.addAll(run.createTopics("many", 1000, 3));
            ScenarioRun.writeToEach(run.producer(Map.of()), partitions);
        });
        var names = partitions.stream().map(TopicPartition::topic).distinct().toList();
        run.measure("delete them", () -> run.admin().deleteTopics(names).all().get());
    }
}
