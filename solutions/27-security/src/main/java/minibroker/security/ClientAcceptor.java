package minibroker.security;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Optional;
import java.util.function.Supplier;
import minibroker.metadata.MetadataImage;
import minibroker.runtime.Clock;
import minibroker.runtime.Connection;
import minibroker.runtime.EventLoop;
import minibroker.runtime.FrameHandler;
import minibroker.runtime.RefusalLog;
import minibroker.runtime.Transport;
import minibroker.wire.ListenerInfo;
import minibroker.wire.RequestServer;
import minibroker.wire.RequestTable;
import org.apache.kafka.common.network.ListenerName;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Accepts the connections of one listener, and finds out who is at their other end.
 *
 * <pre>
 *   PLAINTEXT                  the user is ANONYMOUS
 *   SSL                        the user is the subject of the client's certificate, or ANONYMOUS if it has none
 *   SASL_PLAINTEXT, SASL_SSL   the user has logged in; see LoginHandler
 * </pre>
 *
 * <p>Loop thread only. Kafka: {@code ChannelBuilders}, {@code DefaultKafkaPrincipalBuilder}.
 */
public final class ClientAcceptor implements Transport.Acceptor {
    private static final Logger LOG = LoggerFactory.getLogger(ClientAcceptor.class);

    /**
     * What all listeners of a broker share.
     *
     * @param permissions null without an authorizer
     * @param heapBytes   for the connections of one listener whose user is not known yet
     */
    public record Shared(EventLoop loop, Clock clock, Supplier<MetadataImage> image, Permissions permissions, long heapBytes) {}

    private final Shared shared;
    private final ListenerSecurity security;
    private final ListenerInfo listener;
    private final RequestTable table;
    private final Passwords passwords;
    private final UnfinishedLogins unfinished;
    private final RefusalLog refusals = new RefusalLog(LOG::warn);

    public ClientAcceptor(Shared shared, ListenerSecurity security, RequestTable table) {
        this.shared = shared;
        this.security = security;
        this.listener = new ListenerInfo(ListenerName.normalised(security.name()), security.protocol());
        this.table = table;
        this.passwords = new Passwords(security, shared.image());
        this.unfinished = new UnfinishedLogins(shared.loop(), shared.clock(), shared.heapBytes(), security.usesTls());
    }

    @Override
    public boolean makeRoom() {
        return unfinished.makeRoom();
    }

    @Override
    public FrameHandler accept(Connection connection) {
        var caller = new Caller(new PausingConnection(shared.loop(), connection), shared.permissions(), this::logRefusal);
        var requests = handlerFor(caller, table);
        return switch (security.protocol()) {
            case PLAINTEXT -> requests;
            case SSL -> new ByCertificate(caller, requests);
            case SASL_PLAINTEXT, SASL_SSL -> new LoginHandler(this, caller, requests);
        };
    }

    FrameHandler handlerFor(Caller caller, RequestTable requests) {
        return new RequestServer(listener, requests, () -> caller).accept(caller.connection());
    }

    private void logRefusal(String host, String why) {
        refusals.add(host + " on " + security.name(), why, shared.clock().nanos());
    }

    Shared shared() {
        return shared;
    }

    ListenerSecurity security() {
        return security;
    }

    Passwords passwords() {
        return passwords;
    }

    UnfinishedLogins unfinished() {
        return unfinished;
    }

    /** The first frame comes after the handshake of TLS, so the certificate is known then. */
    private final class ByCertificate implements FrameHandler {
        private final Caller caller;
        private final FrameHandler requests;
        private boolean identified;

        ByCertificate(Caller caller, FrameHandler requests) {
            this.caller = caller;
            this.requests = requests;
            unfinished.add(caller, caller.connection()::isEstablished);
        }

        @Override
        public void frame(Connection connection, ByteBuffer frame) {
            if (identified || identify(connection.certificateName())) {
                requests.frame(connection, frame);
            }
        }

        private boolean identify(Optional<String> subject) {
            unfinished.finish(caller);
            try {
                if (subject.isPresent()) {
                    caller.identify(security.userNames().getName(subject.get()));
                }
                identified = true;
            } catch (IOException e) {
                caller.refuse("none of the ssl.principal.mapping.rules fits the certificate of " + subject.get());
            }
            return identified;
        }

        @Override
        public void closed(Connection connection, String why) {
            unfinished.remove(caller);
            requests.closed(connection, why);
        }
    }
}
