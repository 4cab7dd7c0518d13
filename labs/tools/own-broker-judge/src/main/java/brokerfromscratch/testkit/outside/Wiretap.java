package brokerfromscratch.testkit.outside;

import brokerfromscratch.brokers.Link;
import brokerfromscratch.testkit.check.CheckFailure;
import java.io.ByteArrayOutputStream;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.Deque;
import java.util.HexFormat;
import java.util.function.BooleanSupplier;
import java.util.regex.Pattern;
import org.apache.kafka.common.message.ProduceRequestData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.ByteBufferAccessor;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.AbstractRequest;
import org.apache.kafka.common.requests.AbstractResponse;
import org.apache.kafka.common.requests.RequestHeader;

/** Turns the bytes of one connection into exchanges, and finds bytes that are no response to the oldest open request. */
final class Wiretap implements Link.Tap {
    /** Begins the ids of our clients. Other connections are those of the nodes among themselves, and are not judged. */
    static final String CLIENT = "check";
    /** Kafka and the finished broker have their id in their client id: {@code broker-2-fetcher-0}, {@code replica-2}. */
    private static final Pattern NODE_ID = Pattern.compile("\\b[1-3]\\b");
    private static final int MAX_FRAME_BYTES = 50_000_000;
    private static final int SHOWN_BYTES = 16;

    private final int node;
    private final Transcript transcript;
    private final BooleanSupplier mustAnswer;
    private final ByteArrayOutputStream fromClient = new ByteArrayOutputStream();
    private final ByteArrayOutputStream fromBroker = new ByteArrayOutputStream();
    private final Deque<Exchange> open = new ArrayDeque<>();
    private Exchange lastWithoutAcks;
    private boolean isIgnored;
    private volatile int caller = Network.A_CLIENT;

    /** @param mustAnswer is true as long as the broker has no reason to close this connection */
    Wiretap(int node, Transcript transcript, BooleanSupplier mustAnswer) {
        this.node = node;
        this.transcript = transcript;
        this.mustAnswer = mustAnswer;
    }

    /** Returns who has opened this connection: a node's id, or one of the constants of {@link Network}. */
    int caller() {
        return caller;
    }

    @Override
    public synchronized void fromClient(byte[] bytes) {
        if (isIgnored) {
            return;
        }
        fromClient.writeBytes(bytes);
        try {
            for (var frame = nextFrame(fromClient); frame != null && !isIgnored; frame = nextFrame(fromClient)) {
                onRequest(frame);
            }
        } catch (RuntimeException notOurs) {
            caller = Network.SOME_NODE;
            isIgnored = true;
        }
    }

    private void onRequest(ByteBuffer frame) {
        var header = RequestHeader.parse(frame);
        isIgnored = !header.clientId().startsWith(CLIENT);
        if (isIgnored) {
            var id = NODE_ID.matcher(header.clientId());
            caller = id.find() ? Integer.parseInt(id.group()) : Network.SOME_NODE;
        } else {
            var body = AbstractRequest.parseRequest(header.apiKey(), header.apiVersion(), new ByteBufferAccessor(frame));
            var exchange = new Exchange(node, header, body.request.data());
            if (exchange.request instanceof ProduceRequestData produce && produce.acks() == 0) {
                lastWithoutAcks = exchange;
            } else {
                open.add(exchange);
            }
            transcript.add(exchange);
        }
    }

    @Override
    public synchronized void fromBroker(byte[] bytes) {
        if (isIgnored) {
            return;
        }
        fromBroker.writeBytes(bytes);
        while (!isIgnored && fromBroker.size() >= Integer.BYTES) {
            var length = ByteBuffer.wrap(fromBroker.toByteArray()).getInt();
            if (length < Integer.BYTES || length > MAX_FRAME_BYTES) {
                noFrame(length);
            } else if (fromBroker.size() - Integer.BYTES >= length) {
                onResponse(nextFrame(fromBroker));
            } else {
                if (!open.isEmpty()) {
                    open.peek().instead = "the length says %d bytes, but only %d have followed it"
                        .formatted(length, fromBroker.size() - Integer.BYTES);
                }
                return;
            }
        }
    }

    private void noFrame(int length) {
        var isId = !open.isEmpty() && open.peek().header.correlationId() == length;
        wrong(open.peek(), "Your program has sent bytes that are not a response", "four bytes with the length of what follows",
            inWords(fromBroker.toByteArray()),
            isId ? "These four bytes are the correlation id, so the length before it is missing."
            : "A response begins with its length as an int, the highest byte first. The length does not count itself.");
    }

    private void onResponse(ByteBuffer frame) {
        var id = frame.getInt(0);
        if (lastWithoutAcks != null && lastWithoutAcks.header.correlationId() == id) {
            wrong(lastWithoutAcks, "the response to a Produce with acks=0", "none", "a response",
                "The client does not wait for one. It takes it for the response to its next request, and fails.");
        } else if (open.isEmpty()) {
            wrong(null, "what your program has sent while no complete request was open", "nothing", "a response",
                fromClient.size() > 0 ? "Only a part of the request has arrived. A read can return too few bytes: see readFully."
                    : "Each request gets exactly one response.");
        } else if (open.peek().header.correlationId() != id) {
            wrong(open.peek(), "the correlation id at the beginning of a response", "" + open.peek().header.correlationId(),
                "" + id, "Each request gets one response, in the order of the requests on its connection, and with their id.");
        } else {
            parse(open.remove(), frame);
        }
    }

    private void parse(Exchange exchange, ByteBuffer frame) {
        var header = isRefusalOfVersion(exchange, frame)
            ? new RequestHeader(ApiKeys.API_VERSIONS, (short) 0, CLIENT, exchange.header.correlationId()) : exchange.header;
        var problem = "";
        AbstractResponse response = null;
        try {
            response = AbstractResponse.parseResponse(frame, header);
            problem = frame.hasRemaining() ? frame.remaining() + " bytes after its end" : "";
        } catch (RuntimeException e) {
            problem = "bytes that cannot be read as one: " + (e.getMessage() == null ? "they end too early" : e.getMessage());
        }
        if (problem.isEmpty()) {
            transcript.answered(exchange, response);
        } else {
            wrong(exchange, "the response to " + exchange.api().name, "a response in version " + header.apiVersion(), problem,
                whyUnreadable(exchange.api(), frame));
        }
    }

    /** Blames the version of a Fetch only if the bytes fit another one, because its records are the likelier cause. */
    private static String whyUnreadable(ApiKeys api, ByteBuffer frame) {
        if (api == ApiKeys.API_VERSIONS) {
            return "Answer in the version of the request. If you do not know that one, answer in version 0, with the error "
                + "UNSUPPORTED_VERSION (35). In all versions, the header is only the correlation id.";
        }
        var cause = api == ApiKeys.FETCH && api.allVersions().stream().noneMatch(version -> isFetch(frame, version))
            ? "If you fill a ByteBuffer with the batches, do you flip it? Without that, their size is sent, but not their bytes."
            : "Write the response in the version of its request, with the header that belongs to that version.";
        return cause + " One missing field shifts all later ones; book/protocol.adoc lists them.";
    }

    private static boolean isFetch(ByteBuffer frame, short version) {
        try {
            AbstractResponse.parseResponse(frame.rewind(), new RequestHeader(ApiKeys.FETCH, version, CLIENT, frame.getInt(0)));
            return !frame.hasRemaining();
        } catch (RuntimeException unreadable) {
            return false;
        }
    }

    /** A broker that does not know a version of ApiVersions answers in version 0. In all versions, the error comes first. */
    private static boolean isRefusalOfVersion(Exchange exchange, ByteBuffer frame) {
        return exchange.api() == ApiKeys.API_VERSIONS && frame.remaining() >= Integer.BYTES + Short.BYTES
            && frame.getShort(Integer.BYTES) == Errors.UNSUPPORTED_VERSION.code();
    }

    @Override
    public synchronized void closedByBroker() {
        for (var exchange : open) {
            exchange.instead = "the connection was closed";
            if (!isIgnored && mustAnswer.getAsBoolean()) {
                transcript.wrong(exchange, new CheckFailure("the answer to " + exchange.api().name, "a response",
                    "the connection was closed", whyClosed(exchange.header)));
            }
            exchange.isClosed = true;
        }
    }

    private static String whyClosed(RequestHeader header) {
        var isOnlyHeader = header.apiKey() == ApiKeys.API_VERSIONS && header.headerVersion() == 1;
        return isOnlyHeader
            ? "If your program has thrown an exception, see its output. If you parse the bytes yourself: in version "
                + header.apiVersion() + ", this request ends after the client id. It has no tagged fields and no body."
            : "Is this request written yet? If it has thrown an exception, see your output.";
    }

    private void wrong(Exchange exchange, String what, String expected, String got, String why) {
        isIgnored = true;
        if (exchange != null) {
            exchange.instead = "bytes that a client cannot use";
        }
        transcript.wrong(exchange, new CheckFailure(what, expected, got, why));
    }

    /** Takes the first frame out of these bytes, and returns it without its length. It is null if it is not complete. */
    private static ByteBuffer nextFrame(ByteArrayOutputStream received) {
        var bytes = received.toByteArray();
        var end = bytes.length < Integer.BYTES ? Long.MAX_VALUE : (long) Integer.BYTES + ByteBuffer.wrap(bytes).getInt();
        if (end > bytes.length) {
            return null;
        }
        received.reset();
        received.write(bytes, (int) end, bytes.length - (int) end);
        return ByteBuffer.wrap(Arrays.copyOfRange(bytes, Integer.BYTES, (int) end));
    }

    private static String inWords(byte[] bytes) {
        var shown = Arrays.copyOf(bytes, Math.min(bytes.length, SHOWN_BYTES));
        return HexFormat.ofDelimiter(" ").formatHex(shown) + "   "
            + new String(shown, StandardCharsets.ISO_8859_1).replaceAll("[^ -~]", ".");
    }
}
