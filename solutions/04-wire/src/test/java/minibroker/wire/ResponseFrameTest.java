package minibroker.wire;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.stream.Stream;
import minibroker.segment.SegmentSlice;
import minibroker.simulator.SimDisk;
import org.apache.kafka.common.message.FetchResponseData;
import org.apache.kafka.common.message.FetchResponseData.FetchableTopicResponse;
import org.apache.kafka.common.message.FetchResponseData.PartitionData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.requests.FetchResponse;
import org.apache.kafka.common.requests.RequestContext;
import org.apache.kafka.common.requests.RequestHeader;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@DisplayName("A response with 250 slices of files")
class ResponseFrameTest {
    @Test
    @DisplayName("is written in three attempts, even if the channel would take everything")
    void severalAttempts(@TempDir Path folder) throws IOException {
        var file = new SimDisk(1).open("segment");
        file.append(ByteBuffer.allocate(70));
        var topic = new FetchableTopicResponse().setPartitions(Stream.generate(
                () -> new PartitionData().setRecords(new SliceRecords(new SegmentSlice(file, 0, 70)))).limit(250).toList());
        var header = new RequestHeader(ApiKeys.FETCH, (short) 12, "client", 1);
        var frame = ResponseFrame.of(new RequestContext(header, "", null, null, null, null, null, false),
                FetchResponse.of(new FetchResponseData().setResponses(List.of(topic))), () -> {});
        var sent = Files.createFile(folder.resolve("sent"));

        try (var channel = FileChannel.open(sent, StandardOpenOption.WRITE)) {
            assertThat(List.of(frame.writeTo(channel), frame.writeTo(channel), frame.writeTo(channel)))
                    .containsExactly(false, false, true);
        }

        var bytes = ByteBuffer.wrap(Files.readAllBytes(sent));
        assertThat(bytes.getInt()).as("the length prefix").isEqualTo(bytes.remaining());
    }
}
