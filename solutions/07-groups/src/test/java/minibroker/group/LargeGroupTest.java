package minibroker.group;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.management.ThreadMXBean;
import java.lang.management.ManagementFactory;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@DisplayName("A classic group with many members")
class LargeGroupTest {
    private static final int SESSION_MS = 10_000;

    @Test
    @DisplayName("ends ten times as many sessions with about ten times the work")
    void endsSessions() {
        groupOf(2).tick(SESSION_MS);                                // loads the classes
        var small = groupOf(100);
        var large = groupOf(1_000);

        assertThat(bytesFor(() -> large.tick(SESSION_MS))).isLessThan(20 * bytesFor(() -> small.tick(SESSION_MS)));
        assertThat(large.state()).isEqualTo(GroupMetadata.State.EMPTY);
    }

    private static TimedGroup groupOf(int size) {
        var members = IntStream.range(0, size).mapToObj(i -> new GroupMember("m" + i, null, "client", "/host", 60_000, SESSION_MS,
                "consumer", Map.of("range", GroupMember.NOTHING), GroupMember.NOTHING)).toList();
        return new TimedGroup(0, new GroupMetadata("consumer", 1, "range", "m0", members), 0, line -> {});
    }

    /** Allocated bytes stand for the work, because they do not depend on the load of the machine. */
    private static long bytesFor(Runnable work) {
        var threads = (ThreadMXBean) ManagementFactory.getThreadMXBean();
        var before = threads.getCurrentThreadAllocatedBytes();
        work.run();
        return threads.getCurrentThreadAllocatedBytes() - before;
    }
}
