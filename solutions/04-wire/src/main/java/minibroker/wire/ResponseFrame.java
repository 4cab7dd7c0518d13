package minibroker.wire;

import java.io.IOException;
import java.nio.channels.GatheringByteChannel;
import minibroker.runtime.OutgoingFrame;
import org.apache.kafka.common.network.ByteBufferSend;
import org.apache.kafka.common.network.Send;
import org.apache.kafka.common.requests.AbstractResponse;
import org.apache.kafka.common.requests.ApiVersionsResponse;
import org.apache.kafka.common.requests.FetchResponse;
import org.apache.kafka.common.requests.RequestContext;

/** An encoded response: buffers, and in a Fetch response slices of segments between them. */
final class ResponseFrame implements OutgoingFrame {
    private final Send send;
    private final long heapBytes;
    private Runnable whenSent;

    private ResponseFrame(Send send, long heapBytes, Runnable whenSent) {
        this.send = send;
        this.heapBytes = heapBytes;
        this.whenSent = whenSent;
    }

    /**
     * Encodes the response to the request of {@code context}, in its version and with its correlation id.
     *
     * @param whenSent runs once, when all bytes were sent or the connection is closed
     * @throws RuntimeException if the response sets a field that does not exist in this version
     */
    static ResponseFrame of(RequestContext context, AbstractResponse response, Runnable whenSent) {
        var send = send(context, response);
        return new ResponseFrame(send, send.size() - recordBytes(response), whenSent);
    }

    /** Adds an action that runs after the others, at the same moment. Call this before the response is sent. */
    void whenSent(Runnable action) {
        var earlier = whenSent;
        whenSent = () -> {
            earlier.run();
            action.run();
        };
    }

    private static Send send(RequestContext context, AbstractResponse response) {
        if (response instanceof ApiVersionsResponse versions) {
            var version = ApiVersionsEncoder.versionFor(context.header.apiVersion());
            return new ByteBufferSend(ApiVersionsEncoder.frame(context.correlationId(), version, versions.data()));
        }
        return context.buildResponseSend(response);
    }

    /** The records of a Fetch response are in files, not on the heap. */
    private static long recordBytes(AbstractResponse response) {
        var bytes = 0L;
        if (response instanceof FetchResponse fetch) {
            for (var topic : fetch.data().responses()) {
                for (var partition : topic.partitions()) {
                    bytes += FetchResponse.recordsSize(partition);
                }
            }
        }
        return bytes;
    }

    @Override
    public long heapBytes() {
        return heapBytes;
    }

    @Override
    public boolean writeTo(GatheringByteChannel channel) throws IOException {
        var socket = new TransferChannel(channel);
        while (!send.completed()) {
            if (send.writeTo(socket) == 0) {
                return send.completed();
            }
        }
        return true;
    }

    @Override
    public void release() {
        whenSent.run();
    }
}
