package minibroker.log;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.util.LinkedHashSet;
import java.util.Set;
import minibroker.simulator.SimDisk;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.Uuid;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@DisplayName("The watch over the folders of 300 logs")
class FolderWatchTest {
    private static final TopicPartition LAST = new TopicPartition("readings", 299);

    private final SimDisk disk = new SimDisk(1);
    private final Set<TopicPartition> open = new LinkedHashSet<>();
    private final FolderWatch watch = new FolderWatch(disk, open);

    @BeforeEach
    void createFolders() throws IOException {
        disk.open(MetaProperties.FILE).release();
        for (int i = 0; i <= LAST.partition(); i++) {
            var partition = new TopicPartition("readings", i);
            PartitionDirectory.of(disk, partition).create(new Uuid(4, 2));
            open.add(partition);
        }
    }

    @Test
    @DisplayName("finds a deleted folder in its second turn, which follows immediately")
    void continuesInTheNextTurn() throws IOException {
        disk.delete("readings-299");
        assertThat(watch.checkSome()).isZero();
        assertThatThrownBy(watch::checkSome).hasMessageContaining("readings-299 was deleted or moved");
    }

    @Test
    @DisplayName("ignores a log that the broker has deleted between two turns")
    void deletedTopic() throws IOException {
        watch.checkSome();
        open.remove(LAST);
        disk.delete("readings-299");
        assertThat(watch.checkSome()).isEqualTo(FolderWatch.INTERVAL_MS);
    }
}
