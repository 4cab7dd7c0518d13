package minibroker;

import java.net.InetSocketAddress;
import java.util.function.Consumer;
import minibroker.runtime.EventLoop;
import minibroker.runtime.Transport;
import minibroker.wire.PeerClient;
import minibroker.wire.PeerVersions;
import org.apache.kafka.common.message.ApiVersionsRequestData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.ApiVersionsRequest;
import org.apache.kafka.common.requests.ApiVersionsResponse;

/**
 * Finds out whether a broker with a given id answers at an address. A process asks this before it opens that listener itself,
 * so an answer proves that another process has its id. Loop thread only.
 */
record BrokerProbe(EventLoop loop, Transport transport, int brokerId) {
    private static final int TIMEOUT_MS = 2_000;
    private static final int MAX_RESPONSE_BYTES = 1 << 16;

    /**
     * Calls {@code then} with the result, in an event of its own.
     *
     * @param clusterId with it, brokers of other clusters and with other ids reject the request (KIP-1242). If it is null, each
     *     broker counts
     */
    void ask(InetSocketAddress address, String clusterId, Consumer<Boolean> then) {
        var question = new ApiVersionsRequestData().setClientSoftwareName("mini-broker").setClientSoftwareVersion("1")
                .setClusterId(clusterId).setNodeId(clusterId == null ? -1 : brokerId);
        var client = new PeerClient(loop, transport, "probe-" + brokerId, MAX_RESPONSE_BYTES);
        var request = new ApiVersionsRequest(question, PeerVersions.of(ApiKeys.API_VERSIONS));
        client.<ApiVersionsResponse>send(address, request, TIMEOUT_MS,
                (response, failure) -> loop.submit(() -> {
                    client.disconnect(address);
                    then.accept(failure == null && response.data().errorCode() == Errors.NONE.code());
                }));
    }
}
