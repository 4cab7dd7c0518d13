package brokerfromscratch.testkit.outside;

import brokerfromscratch.testkit.check.CheckFailure;
import java.time.Duration;
import java.util.Collections;
import java.util.EnumSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.Errors;

/** Sends single requests, where a stock client would hide the cause of a failure. It uses the versions that are offered. */
public final class Caller {
    /** The errors after which a client asks again, or asks another node. */
    private static final Set<Errors> NOT_HERE_OR_NOT_YET = EnumSet.of(Errors.NOT_LEADER_OR_FOLLOWER, Errors.NOT_CONTROLLER,
        Errors.LEADER_NOT_AVAILABLE, Errors.NOT_COORDINATOR, Errors.COORDINATOR_NOT_AVAILABLE, Errors.OFFSET_NOT_AVAILABLE,
        Errors.COORDINATOR_LOAD_IN_PROGRESS, Errors.NOT_ENOUGH_REPLICAS, Errors.NOT_ENOUGH_REPLICAS_AFTER_APPEND,
        Errors.REQUEST_TIMED_OUT);
    private static final Duration BETWEEN_TRIES = Duration.ofMillis(50);
    private static final int IN_ONE_PIECE = Integer.MAX_VALUE;
    private static final String MUST_ANSWER = "Was the response written and flushed? Or does your code wait for something?";
    private static final String ONLY_OFFERED = "Like a client, the checks send only what you offer.";

    private final Brokers brokers;
    private final RequestSender sender;
    private Exchange last;
    private int refusals;

    Caller(Brokers brokers) {
        this(brokers, Wiretap.CLIENT);
    }

    Caller(Brokers brokers, String clientId) {
        this.brokers = brokers;
        this.sender = new RequestSender(brokers, clientId);
    }

    // ---- versions ----

    /** Returns the highest version that the checks use, if a broker offers it. */
    public static short version(ApiKeys api) {
        return (short) Needed.of(api).highest();
    }

    private int version(ApiMessage request) {
        return Collections.max(offeredVersions(ApiKeys.forId(request.apiKey())));
    }

    /** Returns the versions of a request that the broker offers, and that the checks can send. */
    public List<Integer> offeredVersions(ApiKeys api) {
        return brokers.advertisedVersions().versions(api, ONLY_OFFERED);
    }

    /** Fails unless the broker offers each of these requests in a version that is {@link Needed}. */
    public void expectOffered(String why, ApiKeys... apis) {
        List.of(apis).forEach(api -> brokers.advertisedVersions().versions(api, why));
    }

    /** Fails unless the broker offers exactly this version. */
    public void expectOffered(ApiKeys api, int version, String why) {
        brokers.advertisedVersions().require(api, version, why);
    }

    // ---- requests that any node may answer ----

    /** Returns the answer to a request. Like a client, it tries the nodes in turn as long as they say that it should. */
    public Exchange ask(ApiMessage request) {
        return ask(request, version(request));
    }

    /** The same in one of the {@link #offeredVersions}. Only ApiVersions may be sent in any version. */
    public Exchange ask(ApiMessage request, int version) {
        if (request.apiKey() != ApiKeys.API_VERSIONS.id) {
            expectOffered(ApiKeys.forId(request.apiKey()), version, ONLY_OFFERED);
        }
        return until(() -> tryNext(request, version), Caller::isFinal, "a node that carries the request out",
            "Each node has said again and again that the client must ask later, or elsewhere.");
    }

    /** Asks again and again, until the answer is the wanted one. */
    public Exchange askUntil(ApiMessage request, Predicate<Exchange> isWanted, String expected, String why) {
        return until(() -> tryNext(request, version(request)), isWanted, expected, why);
    }

    private Exchange tryNext(ApiMessage request, int version) {
        var nodes = brokers.awake();
        var answer = finish(sender.send(nodes.get(refusals % nodes.size()), version, IN_ONE_PIECE, List.of(request)).get(0),
            MUST_ANSWER);
        refusals += answer.isAnswered() && isFinal(answer) ? 0 : 1;
        return answer;
    }

    private static boolean isFinal(Exchange answer) {
        return Collections.disjoint(answer.errors(), NOT_HERE_OR_NOT_YET);
    }

    private Exchange until(Supplier<Exchange> oneTry, Predicate<Exchange> isWanted, String expected, String why) {
        blaming(() -> brokers.await("the answer", expected, () -> {
            last = oneTry.get();
            var isDone = last.isAnswered() && isWanted.test(last);
            brokers.observeFor(isDone ? Duration.ZERO : BETWEEN_TRIES);
            return isDone;
        }, () -> last.api().name + ": " + last.responseInWords(), why));
        return last;
    }

    // ---- requests to one node ----

    /** Returns the answer of this node, whatever it is. */
    public Exchange askNode(int node, ApiMessage request) {
        return answerTo(send(node, request), MUST_ANSWER);
    }

    public Exchange askUntil(int node, ApiMessage request, Predicate<Exchange> isWanted, String expected, String why) {
        return until(() -> finish(send(node, request), MUST_ANSWER), isWanted, expected, why);
    }

    /** Returns the answer of this node, if it comes within this time. */
    public Optional<Exchange> tryNode(int node, ApiMessage request, Duration time) {
        var exchange = send(node, request);
        brokers.happensWithin(time, () -> exchange.isAnswered() || exchange.isClosed);
        sender.hangUp(exchange);
        last = exchange;
        return Optional.of(exchange).filter(Exchange::isAnswered);
    }

    /** Sends a request, and does not wait for the response. */
    public Exchange send(int node, ApiMessage request) {
        return sendTogether(node, request).get(0);
    }

    /** Sends several requests of one kind on one connection, without waiting between them. */
    public List<Exchange> sendTogether(int node, ApiMessage... requests) {
        return sender.send(node, version(requests[0]), IN_ONE_PIECE, List.of(requests));
    }

    /** Sends a request in small pieces, as a network may deliver it. */
    public Exchange sendInPieces(int node, ApiMessage request, int pieceBytes) {
        return sender.send(node, version(request), pieceBytes, List.of(request)).get(0);
    }

    /** Sends bytes that are no complete request, and closes the connection. */
    public void sendAndHangUp(int node, byte[] bytes) {
        sender.sendAndHangUp(node, bytes);
    }

    /** Waits for the response to a request that was sent. {@code why} says what a broker must do for it. */
    public Exchange answerTo(Exchange exchange, String why) {
        finish(exchange, why);
        expect("the answer to " + exchange.api().name, exchange.instead, exchange.isAnswered(), "a response", why);
        return exchange;
    }

    /** Closes the connection of a request that was sent. */
    void hangUp(Exchange exchange) {
        sender.hangUp(exchange);
    }

    private Exchange finish(Exchange exchange, String why) {
        last = exchange;
        blaming(() -> brokers.await("the answer to " + exchange.api().name, "a response",
            () -> exchange.isAnswered() || exchange.isClosed, () -> exchange.instead, why));
        sender.hangUp(exchange);
        return exchange;
    }

    // ---- what a response must say ----

    /** Fails, and marks the last response as the wrong one, unless a value from it is the expected one. */
    public void expect(String what, Object got, Object expected, String why) {
        expect(what, got, Objects.equals(expected, got), expected, why);
    }

    /** The same for a condition, which {@code expected} describes. */
    public void expect(String what, Object got, boolean holds, Object expected, String why) {
        if (!holds) {
            throw blame(new CheckFailure(what, "" + expected, "" + got, why));
        }
    }

    /** The same for a value from an earlier response, which is then marked as the wrong one. */
    public void expectOf(Exchange exchange, String what, Object got, boolean holds, Object expected, String why) {
        last = exchange;
        expect(what, got, holds, expected, why);
    }

    /** Fails unless the request was answered with this error, which may be NONE. */
    public Exchange expectError(String what, Exchange exchange, Errors expected, String why) {
        last = exchange;
        expect(what, exchange.error(), expected, why);
        return exchange;
    }

    /** Returns the fields of the response to a request that must succeed. */
    public <T extends ApiMessage> T succeed(ApiMessage request, Class<T> response) {
        var answer = ask(request);
        return expectError("the error in the response to " + answer.api().name, answer, Errors.NONE,
            "Nothing is wrong with this request. " + (answer.error() == Errors.CORRUPT_MESSAGE
                ? "A batch's checksum is a CRC-32C, not the CRC-32 of zip files, and covers the bytes after it."
                : "The requests before it show what the broker should know.")).response(response);
    }

    /** Fails if a request that has to wait is answered within this time. */
    public void expectSilence(String what, Exchange exchange, Duration time, String why) {
        last = exchange;
        var stalledMs = brokers.stalledMs();
        var isAnswered = brokers.happensWithin(time, exchange::isAnswered);
        if (!isAnswered && brokers.stalledMs() > stalledMs) {
            isAnswered = brokers.happensWithin(time, exchange::isAnswered);     // the response may be waiting in a socket
        }
        expect(what, exchange.responseInWords(), !isAnswered, "no response yet", why);
    }

    /** Fails if a request that cannot succeed is answered without an error within this time. */
    public void expectNoSuccess(String what, Exchange exchange, Duration time, String why) {
        last = exchange;
        var isAnswered = brokers.happensWithin(time, exchange::isAnswered);
        expect(what, exchange.responseInWords(), !isAnswered || exchange.error() != Errors.NONE, "no response, or an error", why);
    }

    private void blaming(Runnable wait) {
        try {
            wait.run();
        } catch (CheckFailure failure) {
            throw blame(failure);
        }
    }

    private CheckFailure blame(CheckFailure failure) {
        brokers.transcript().wrong(last, failure);
        return failure;
    }
}
