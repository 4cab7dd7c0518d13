package minibroker.produce;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import minibroker.log.AppendOrigin;
import minibroker.log.DerivedStateFactory;
import minibroker.log.LogDirectory;
import minibroker.log.LogDirectorySettings;
import minibroker.log.LogSettings;
import minibroker.record.BatchBuilder;
import minibroker.runtime.Clock;
import minibroker.runtime.Environment;
import minibroker.simulator.SimNode;
import minibroker.simulator.Simulation;
import org.apache.kafka.common.TopicIdPartition;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.protocol.Errors;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@DisplayName("A broker that gets many partitions at the same time")
class ManyPartitionsTest {
    private final Simulation simulation = new Simulation(1);
    private final SimNode node = simulation.addNode("broker");
    private final List<TopicIdPartition> all =
            IntStream.range(0, 100).mapToObj(index -> new TopicIdPartition(new Uuid(7, 7), index, "readings")).toList();
    private Environment env;
    private LogDirectory logs;
    private Partitions partitions;

    @BeforeEach
    void leadAll() throws IOException {
        node.boot(up -> {});
        env = new Environment(new HurriedClock(), node.env().random(), node.env().storage(), node.env().transport(),
                node.env().worker());
        logs = LogDirectory.open(env, node.loop(), LogDirectorySettings.defaults(1), DerivedStateFactory.NONE);
        partitions = new Partitions(logs, topic -> LogSettings.DEFAULT, HighWatermarkRule.ALONE);
        all.forEach(partition -> partitions.leading(partition, 0));
    }

    @Test
    @DisplayName("accepts a record for the last one while the logs before it still wait to be opened")
    void opensWhatIsNeededFirst() {
        var outcomes = new ArrayList<AppendOutcome>();

        new LeaderAppend(env.clock(), partitions, AppendGate.OPEN, AckGate.AT_ONCE).append(all.get(99),
                BatchBuilder.startingAt(0).append(1, null, new byte[9]).build(), AppendOrigin.CLIENT, (short) 1, 1_000,
                outcomes::add);

        assertThat(outcomes).extracting(AppendOutcome::error).containsExactly(Errors.NONE);
        assertThat(logs.log(all.get(98))).isEmpty();
        openTheRest();
        assertThat(logs.logs()).hasSize(100);
    }

    @Test
    @DisplayName("reports no disk error for a log that only waits to be opened")
    void notLeaderYet() {
        assertThat(errorOfLast()).isEqualTo(Errors.NOT_LEADER_OR_FOLLOWER);
        openTheRest();
        assertThat(errorOfLast()).isEqualTo(Errors.NONE);
    }

    @Test
    @DisplayName("reports a disk error once a waiting log has failed to open, even in the next leader epoch")
    void openingFails() {
        node.disk().broken(true);
        openTheRest();
        assertThat(errorOfLast()).isEqualTo(Errors.KAFKA_STORAGE_ERROR);
        all.forEach(partition -> partitions.leading(partition, 1));
        assertThat(errorOfLast()).isEqualTo(Errors.KAFKA_STORAGE_ERROR);
    }

    @Test
    @DisplayName("reports a disk error if the directory of a waiting log fails")
    void directoryFails() {
        partitions.directoryFailed(all.get(99));
        assertThat(errorOfLast()).isEqualTo(Errors.KAFKA_STORAGE_ERROR);
    }

    private void openTheRest() {
        node.env().transport().wakeup();
        simulation.runFor(100);
    }

    private Errors errorOfLast() {
        return partitions.find(all.get(99)).orElseThrow().leaderError(-1);
    }

    /** A millisecond passes between any two calls, so opening a log takes time. */
    private static final class HurriedClock implements Clock {
        private long calls;

        @Override
        public long wallMs() {
            return calls;
        }

        @Override
        public long nanos() {
            return ++calls * 1_000_000;
        }
    }
}
