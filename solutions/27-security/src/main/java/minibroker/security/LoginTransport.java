package minibroker.security;

import java.net.InetSocketAddress;
import minibroker.runtime.Clock;
import minibroker.runtime.Connection;
import minibroker.runtime.ForwardingTransport;
import minibroker.runtime.FrameHandler;
import minibroker.runtime.RefusalLog;
import minibroker.runtime.Transport;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** A view of the network in which each connection that this node opens logs in first. The layers that use it do not notice. */
public final class LoginTransport extends ForwardingTransport {
    private static final Logger LOG = LoggerFactory.getLogger(LoginTransport.class);

    private final Clock clock;
    private final NodeLogin login;
    private final RefusalLog failures = new RefusalLog(LOG::warn);

    public LoginTransport(Transport network, Clock clock, NodeLogin login) {
        super(network);
        this.clock = clock;
        this.login = login;
    }

    @Override
    public Connection connect(InetSocketAddress address, int maxFrameBytes, FrameHandler handler) {
        var connection = new LoginConnection(clock, login, handler,
                why -> failures.add("by " + address.getHostString() + ":" + address.getPort(), why, clock.nanos()));
        connection.begin(super.connect(address, maxFrameBytes, connection));
        return connection;
    }
}
