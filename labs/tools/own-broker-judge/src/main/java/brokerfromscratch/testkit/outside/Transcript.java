package brokerfromscratch.testkit.outside;

import brokerfromscratch.testkit.check.CheckFailure;
import java.util.ArrayList;
import java.util.LinkedList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.requests.AbstractResponse;

/** The last exchanges of all clients, what was done to the brokers between them, and the first wrong response. Thread-safe. */
final class Transcript {
    private static final int KEPT = 2_000;
    private static final int SHOWN = 9;
    private static final int WIDTH = 92;

    /** An exchange, or else a note. */
    private record Line(Exchange exchange, String note) {
        List<String> inWords() {
            if (exchange == null) {
                return List.of("-- " + note);
            }
            var client = exchange.header.clientId().replaceFirst(Wiretap.CLIENT + "-", "").replaceFirst("-.*", "");
            return List.of("%-10s > %d  %s".formatted(client, exchange.node, cut(exchange.requestInWords())),
                "%-10s < %d  %s".formatted("", exchange.node, cut(exchange.responseInWords())));
        }
    }

    private final ResponseValidator validator;
    private final MemberDelays memberDelays = new MemberDelays(Brokers::nowMs);
    private final LinkedList<Line> lines = new LinkedList<>();
    private final Map<String, Line> lastOfClient = new TreeMap<>();
    private Exchange blamed;
    private CheckFailure failure;
    private boolean isValidating = true;

    Transcript(ResponseValidator validator) {
        this.validator = validator;
    }

    MemberDelays memberDelays() {
        return memberDelays;
    }

    synchronized void add(Exchange exchange) {
        memberDelays.sent(exchange.request);
        add(new Line(exchange, null));
    }

    synchronized void note(String what) {
        add(new Line(null, what));
    }

    /** What comes after a wrong response is only its consequence. */
    private void add(Line line) {
        if (failure == null) {
            lines.add(line);
            if (line.exchange != null) {
                lastOfClient.put(line.exchange.header.clientId(), line);
            }
        }
        if (lines.size() > KEPT) {
            lines.removeFirst();
        }
    }

    /** From now on, only bytes that are no response are wrong. The {@link Examination} has its own rules. */
    synchronized void stopValidating() {
        isValidating = false;
    }

    synchronized void answered(Exchange exchange, AbstractResponse response) {
        memberDelays.answered(exchange.request, response.data());
        try {
            if (isValidating) {
                validator.judge(exchange, response);
            }
        } catch (CheckFailure wrong) {
            wrong(exchange, wrong);
        }
        exchange.response = response;
    }

    /** Notes a wrong response, unless an earlier one was wrong. The exchange is null if no request belongs to it. */
    synchronized void wrong(Exchange exchange, CheckFailure why) {
        if (failure == null) {
            blamed = exchange;
            failure = why;
        }
    }

    /** Throws what is known about the first wrong response, if there is one. */
    synchronized void watch() {
        if (failure != null) {
            throw failure;
        }
    }

    synchronized Optional<Exchange> find(int correlationId) {
        for (var older = lines.descendingIterator(); older.hasNext();) {
            var exchange = older.next().exchange;
            if (exchange != null && exchange.header.correlationId() == correlationId) {
                return Optional.of(exchange);
            }
        }
        return Optional.empty();
    }

    /** Returns the node that has answered the newest of this client's requests of one kind, or -1. */
    synchronized int lastNodeThatAnswered(String clientId, ApiKeys api) {
        return lines.stream().map(Line::exchange)
            .filter(each -> each != null && each.api() == api && each.isAnswered() && each.header.clientId().equals(clientId))
            .reduce((older, newer) -> newer).map(each -> each.node).orElse(-1);
    }

    /** Returns the last exchanges, two lines for each. Of those that are equal, only the last one is shown. */
    synchronized List<String> inWords() {
        var shown = new ArrayList<List<String>>();
        for (var line : lines) {
            var words = new ArrayList<>(line.inWords());
            var isBlamed = blamed != null && line.exchange == blamed;
            if (isBlamed) {
                words.set(1, "WRONG" + words.get(1).substring("WRONG".length()));
            }
            if (isBlamed || !isVersionHandshake(line)) {
                shown.removeIf(earlier -> line.exchange != null && earlier.equals(words));
                shown.add(words);
            }
        }
        var first = Math.max(0, shown.size() - SHOWN);
        var older = shown.subList(0, first).stream().filter(words -> words.get(words.size() - 1).startsWith("WRONG"));
        var all = new ArrayList<>(older.flatMap(List::stream).toList());
        if (first > 0) {
            waitingClients().filter(words -> !shown.subList(first, shown.size()).contains(words)).forEach(all::addAll);
            all.add("...");
        }
        shown.subList(first, shown.size()).forEach(all::addAll);
        return all;
    }

    /** Returns the requests for which a client still waits, because the lines of a busy client would hide them. */
    private Stream<List<String>> waitingClients() {
        return lastOfClient.values().stream().filter(line -> failure == null && !line.exchange.isAnswered())
            .filter(line -> !line.exchange.isClosed).map(Line::inWords);
    }

    /** Returns true for the ApiVersions with which each connection of a stock client begins. */
    private static boolean isVersionHandshake(Line line) {
        return line.exchange != null && line.exchange.api() == ApiKeys.API_VERSIONS && line.exchange.isAnswered()
            && !line.exchange.header.clientId().equals(Wiretap.CLIENT);
    }

    private static String cut(String words) {
        var printable = words.replaceAll("\\p{Cntrl}", "?");
        return printable.length() <= WIDTH ? printable : printable.substring(0, WIDTH - " ...".length()) + " ...";
    }
}
