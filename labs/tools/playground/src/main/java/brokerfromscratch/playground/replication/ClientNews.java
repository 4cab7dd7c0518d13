package brokerfromscratch.playground.replication;

import static brokerfromscratch.playground.replication.NodeIds.NONE;

import brokerfromscratch.playground.game.Words;
import brokerfromscratch.playground.replication.ClusterScene.Acknowledged;
import brokerfromscratch.playground.replication.ClusterScene.Attempt;
import brokerfromscratch.playground.replication.ClusterScene.Network;
import brokerfromscratch.playground.replication.ClusterScene.Node;
import brokerfromscratch.playground.replication.ClusterScene.State;
import brokerfromscratch.playground.replication.ClusterSetup.Option;
import brokerfromscratch.playground.replication.Message.Type;
import brokerfromscratch.recording.Logs.Entry;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Describes what has happened to the clients and on the network from one scene to the next. */
final class ClientNews {
    private final GameHistory history;
    private final List<String> reported = new ArrayList<>();      // about the current record; a retry often fails in the same way

    ClientNews(GameHistory history) {
        this.history = history;
    }

    void addTo(List<News> news, ClusterScene before, ClusterScene now) {
        var acknowledged = now.writes().acknowledged();
        var attempt = now.writes().attempt();
        if (acknowledged.size() > before.writes().acknowledged().size()) {
            reported.clear();
            news.add(acknowledgement(acknowledged.get(acknowledged.size() - 1), now));
        } else if (attempt.number() > 0 && !attempt.equals(before.writes().attempt())) {
            attempt(attempt, before.writes().attempt(), now).ifPresent(news::add);
        }
        addLossesAndCuts(now.network(), news);
        var read = now.reads().seen().subList(before.reads().seen().size(), now.reads().seen().size());
        if (!read.isEmpty()) {
            news.add(reading(read, before.reads().broker(), now));
        }
        now.lost().stream().filter(value -> !before.lost().contains(value)).forEach(value -> news.add(lost(value, now)));
    }

    /** After a move of the reader, even the same failure is news again. */
    void forget() {
        reported.clear();
    }

    private boolean isNew(String event) {
        return !reported.contains(event) && reported.add(event);
    }

    /** Describes an acknowledgement, with the reasons of the moment at which the broker sent it. */
    private News acknowledgement(Acknowledged record, ClusterScene now) {
        var letter = record.value();
        var then = history.of(letter).answered;
        var isr = then.leadership().isr();
        var start = "Broker " + record.broker() + " acknowledges `" + letter + "`";
        if (isOutdated(then, record.broker(), now) || !now.holders(letter).containsAll(then.holders(letter))) {
            return late("the acknowledgement of `" + letter + "`", record.broker(), now);
        } else if (!now.setup().waitsForAll()) {
            return News.routine(start + ".").because(true, "`acks=1` waits for no copy");
        }
        var lacking = GameHistory.without(isr, then.holders(letter));
        if (!lacking.isEmpty()) {
            return News.major(start + ", although " + Words.brokers(lacking) + " did not have it.");
        }
        if (isr.size() < now.setup().minimum()) {          // the record was committed earlier, with more brokers in sync
            return News.routine(start + ".");
        }
        return News.routine(start + ".")
            .because(isr.size() == 3, "all three brokers have it")
            .because(isr.size() == 2, "it is on " + Words.brokers(isr) + ", the two that are in sync")
            .because(now.setup().number(Option.REPLICAS) == 1, "`replication.factor=1` asks for no copy")
            .because(isr.equals(List.of(record.broker())), "no other broker is in sync, and `min.insync.replicas=1` allows that");
    }

    private static boolean isOutdated(ClusterScene then, int sender, ClusterScene now) {
        return now.node(sender).state() != State.RUNNING || !then.leadership().equals(now.leadership());
    }

    private static News late(String response, int sender, ClusterScene now) {
        return News.major("The producer gets " + response + " that was already on its way "
            + (now.node(sender).state() == State.RUNNING ? "from broker " + sender : "when broker " + sender + " stopped") + ".");
    }

    private Optional<News> attempt(Attempt attempt, Attempt before, ClusterScene now) {
        var broker = "broker " + attempt.broker();
        var letter = "`" + now.writes().current() + "`";
        var node = now.node(attempt.broker());
        return switch (attempt.failure()) {
            case "" -> request(attempt, before, letter, node).flatMap(this::once);
            case Attempt.NO_CONNECTION -> once(failedConnection(letter, node));
            case Attempt.NO_RESPONSE ->
                once(News.major("The producer has got no response, so it cannot know whether " + letter + " was stored."));
            default -> isNew(broker + attempt.failure()) ? Optional.of(error(attempt, letter, now)) : Optional.empty();
        };
    }

    /** Describes a request, unless the move's own sentence has announced it, or its failure follows immediately. */
    private static Optional<News> request(Attempt attempt, Attempt before, String letter, Node broker) {
        var isSameBroker = broker.id() == before.broker();
        if (attempt.number() == 1 && isSameBroker || broker.isDown()) {
            return Optional.empty();
        }
        return Optional.of(News.routine(isSameBroker ? "The producer sends " + letter + " again."
            : "The producer is told that broker " + broker.id() + " leads, and sends " + letter + " there."));
    }

    private static News failedConnection(String letter, Node broker) {
        if (broker.state() == State.RUNNING) {
            return News.major("The producer's connection fails, so it gets no response to " + letter + ".");
        }
        return News.major("The producer cannot reach broker " + broker.id() + ", so it asks the others who leads.");
    }

    private Optional<News> once(News news) {
        return Optional.of(news).filter(each -> isNew(each.sentence()));
    }

    private News error(Attempt attempt, String letter, ClusterScene now) {
        var then = history.of(now.writes().current()).answered;
        var id = attempt.broker();
        var error = attempt.failure();
        if (isOutdated(then, id, now)) {
            return late("the error `" + error + "`", id, now);
        }
        var isr = then.leadership().isr();
        var unreachable = isr.stream().filter(other -> !then.canTalk(id, other)).toList();
        return News.major("Broker " + id + " answers " + letter + " with `" + error + "`.")
            .because(error.startsWith("NOT_ENOUGH") && isr.size() < now.setup().minimum(),
                "too few brokers are in sync for " + now.setup().minimumInWords())
            .because(error.equals("REQUEST_TIMED_OUT") && !unreachable.isEmpty(),
                Words.brokers(unreachable) + " cannot fetch from it")
            .because(error.startsWith("NOT_LEADER") && then.leadership().leader() != id, "it does not lead")
            .because(error.startsWith("OUT_OF_ORDER") && now.writes().acknowledged().stream()
                .anyMatch(each -> !then.node(id).has(each.value())), "it lacks an earlier record");
    }

    /** Reports each loss, but a cut only once for each message and its retries. */
    private void addLossesAndCuts(Network network, List<News> news) {
        var stopped = network.sent().stream().filter(each -> each.type() != Type.FETCH && network.stops(each)).toList();
        if (!network.losses().isEmpty()) {
            news.add(News.major("The network loses " + inWords(network.losses()) + "."));
        }
        if (!stopped.isEmpty()) {
            once(News.major("The cut stops " + inWords(stopped) + ".")).ifPresent(news::add);
        }
    }

    private static String inWords(List<Message> messages) {
        return messages.size() == 2 && messages.stream().allMatch(each -> each.type() == Type.COPY) ? "both copies"
            : Words.listed(messages.stream().map(Message::inWords).toList());
    }

    private static News reading(List<Entry> read, int sender, ClusterScene now) {
        var start = "The consumer reads " + Readings.inWords(read);
        if (read.stream().anyMatch(now.reads()::isRepeated)) {
            return News.major(start + ", so it has got the same record twice.");
        }
        return sender == NONE || now.node(sender).state() == State.RUNNING ? News.routine(start + ".")
            : News.major(start + " in a response that was already on its way when broker " + sender + " stopped.");
    }

    private static News lost(String value, ClusterScene now) {
        return News.major("`" + value + "` is lost: " + (now.isAcknowledged(value) ? "it was acknowledged" : "it was read")
            + ", but a new consumer does not find it on the leader.");
    }
}
