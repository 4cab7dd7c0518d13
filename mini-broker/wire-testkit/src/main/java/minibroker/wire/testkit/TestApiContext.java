package minibroker.wire.testkit;

import java.net.InetAddress;
import minibroker.wire.Access;
import minibroker.wire.ApiContext;
import org.apache.kafka.common.network.ClientInformation;
import org.apache.kafka.common.network.ListenerName;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.requests.RequestContext;
import org.apache.kafka.common.requests.RequestHeader;
import org.apache.kafka.common.security.auth.KafkaPrincipal;
import org.apache.kafka.common.security.auth.SecurityProtocol;

/** Creates contexts for requests without a connection. The client is {@code c-1} on this machine, anonymous and unencrypted. */
public final class TestApiContext {
    private TestApiContext() {}

    /** Returns the context of a client that uses the listener PLAINTEXT and may do everything. */
    public static ApiContext of(ApiKeys api, int version) {
        return of(api, version, "PLAINTEXT", Access.ALLOW_ALL);
    }

    /**
     * @param listener name of the listener; the client receives the broker addresses of this listener
     * @param access   what the client is allowed to do
     */
    public static ApiContext of(ApiKeys api, int version, String listener, Access access) {
        var header = new RequestHeader(api, (short) version, "c-1", 1);
        return new ApiContext(new RequestContext(header, "1", InetAddress.getLoopbackAddress(), KafkaPrincipal.ANONYMOUS,
                new ListenerName(listener), SecurityProtocol.PLAINTEXT, ClientInformation.EMPTY, false), access);
    }
}
