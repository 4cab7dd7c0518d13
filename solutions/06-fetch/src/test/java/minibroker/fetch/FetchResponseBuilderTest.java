package minibroker.fetch;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.lang.reflect.Proxy;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import minibroker.fetch.PartitionReader.Reading;
import minibroker.fetch.PendingFetch.Asked;
import minibroker.log.LogOffsets;
import minibroker.runtime.StorageFile;
import minibroker.segment.SegmentSlice;
import org.apache.kafka.common.message.FetchRequestData;
import org.apache.kafka.common.message.FetchRequestData.FetchPartition;
import org.apache.kafka.common.message.FetchRequestData.FetchTopic;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.FetchRequest;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@DisplayName("A response to a Fetch")
class FetchResponseBuilderTest {
    @Test
    @DisplayName("releases the files that were read for it if it can't be built")
    void releasesFiles() {
        var calls = new ArrayList<String>();
        var file = (StorageFile) Proxy.newProxyInstance(getClass().getClassLoader(), new Class<?>[] {StorageFile.class},
                (proxy, method, arguments) -> calls.add(method.getName()));
        var reading = Reading.of(new LogOffsets(0, 1, 1, 1), Optional.of(new SegmentSlice(file, 0, 70)));
        var withoutPartition = new Asked(new FetchTopic(), new FetchPartition(), Optional.empty(), Errors.NONE);
        var builder = new FetchResponseBuilder(null, new FetchRequest(new FetchRequestData(), (short) 12),
                FetchRole.CONSUMER_UNCOMMITTED, List.of(withoutPartition), null, null);

        assertThatThrownBy(() -> builder.build(List.of(reading))).isInstanceOf(RuntimeException.class);

        assertThat(calls).containsExactly("release");
    }
}
