package minibroker.group;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.management.ThreadMXBean;
import java.lang.management.ManagementFactory;
import java.util.Map;
import java.util.stream.IntStream;
import minibroker.runtime.Settings;
import minibroker.simulator.Simulation;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@DisplayName("A coordinator with many groups")
class ManyGroupsTest {
    private GroupCoordinator groups;

    @Test
    @DisplayName("deletes a group with no more work than one with few groups, so that thousands can expire together")
    void deletes() {
        var amongFew = bytesToDeleteTenOf(1_000);
        var amongMany = bytesToDeleteTenOf(10_000);

        assertThat(groups.all()).hasSize(9_990);
        assertThat(amongMany).isLessThan(2 * amongFew);
    }

    /** Allocated bytes stand for the work, because they do not depend on the load of the machine. */
    private long bytesToDeleteTenOf(int count) {
        var settings = Settings.of(GroupSettings.ALL, Map.of());
        new Simulation(1).addNode("coordinator").boot(here ->
                groups = new GroupCoordinator(here.loop(), here.env(), settings, GroupStore.NONE));
        IntStream.range(0, count).forEach(i -> groups.findOrCreate("group-" + i));
        var threads = (ThreadMXBean) ManagementFactory.getThreadMXBean();
        var before = threads.getCurrentThreadAllocatedBytes();
        IntStream.range(0, 10).forEach(i -> groups.delete("group-" + i, error -> {}));
        return threads.getCurrentThreadAllocatedBytes() - before;
    }
}
