package brokerfromscratch.testkit.outside;

import brokerfromscratch.testkit.Patience;
import brokerfromscratch.testkit.RawConnection;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.requests.RequestHeader;

/** Sends what a {@link Caller} asks, each time on a new {@link RawConnection}. The responses are taken from the transcript. */
final class RequestSender {
    /** These ids are larger than those of stock clients, and larger than any length of a frame. */
    private static final AtomicInteger IDS = new AtomicInteger(1_000_000_000);
    private static final Duration BETWEEN_PIECES = Duration.ofMillis(20);

    private final Brokers brokers;
    private final String clientId;
    private final Map<Exchange, RawConnection> byLastRequest = new HashMap<>();

    RequestSender(Brokers brokers, String clientId) {
        this.brokers = brokers;
        this.clientId = clientId;
        brokers.atTheEnd(() -> List.copyOf(byLastRequest.keySet()).forEach(this::hangUp));
    }

    /** Sends requests of one kind on one connection, in pieces of at most this size. */
    List<Exchange> send(int node, int version, int pieceBytes, List<ApiMessage> requests) {
        var headers = requests.stream().map(request ->
            new RequestHeader(ApiKeys.forId(request.apiKey()), (short) version, clientId, IDS.incrementAndGet())).toList();
        var all = new ByteArrayOutputStream();
        IntStream.range(0, requests.size()).forEach(i -> all.writeBytes(RawConnection.bytesOf(headers.get(i), requests.get(i))));
        var bytes = all.toByteArray();
        RawConnection connection = null;
        try {
            connection = RawConnection.to(brokers.port(node));
            for (int sent = 0; sent < bytes.length; sent += pieceBytes) {
                brokers.observeFor(sent == 0 ? Duration.ZERO : BETWEEN_PIECES);
                connection.sendBytes(Arrays.copyOfRange(bytes, sent, (int) Math.min(bytes.length, (long) sent + pieceBytes)));
            }
        } catch (IOException closedByBroker) {
            brokers.watch();
        }
        var exchanges = IntStream.range(0, requests.size()).mapToObj(i -> inTranscript(node, headers.get(i), requests.get(i)))
            .toList();
        byLastRequest.put(exchanges.get(exchanges.size() - 1), connection);
        return exchanges;
    }

    void sendAndHangUp(int node, byte[] bytes) {
        try (var connection = RawConnection.to(brokers.port(node))) {
            connection.sendBytes(bytes);
            brokers.observeFor(BETWEEN_PIECES);
        } catch (IOException closedByBroker) {
            brokers.watch();
        }
    }

    /** Closes the connection, if this was its last request. */
    void hangUp(Exchange exchange) {
        var connection = byLastRequest.remove(exchange);
        try {
            if (connection != null) {
                connection.close();
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Returns a request's exchange from the transcript. It adds one if the connection ended before the request was complete. */
    private Exchange inTranscript(int node, RequestHeader header, ApiMessage request) {
        var transcript = brokers.transcript();
        Patience.atMost(Duration.ofSeconds(2), () -> {
            brokers.watch();
            return transcript.find(header.correlationId()).isPresent();
        });
        return transcript.find(header.correlationId()).orElseGet(() -> {
            var lost = new Exchange(node, header, request);
            lost.instead = "the connection was closed before the request was complete";
            lost.isClosed = true;
            transcript.add(lost);
            return lost;
        });
    }
}
