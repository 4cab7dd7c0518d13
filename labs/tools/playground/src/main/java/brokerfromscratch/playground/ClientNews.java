package brokerfromscratch.playground;

import brokerfromscratch.playground.ClusterScene.Acknowledged;
import brokerfromscratch.playground.ClusterScene.Attempt;
import brokerfromscratch.playground.ClusterScene.Label;
import brokerfromscratch.playground.ClusterScene.Loss;
import brokerfromscratch.playground.ClusterScene.State;
import brokerfromscratch.playground.Move.Kind;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Says what the clients and the network have experienced from one scene to the next. */
final class ClientNews {
    private final List<String> reported = new ArrayList<>();      // about the current record; a retry often fails in the same way

    void addTo(List<News> news, ClusterScene before, ClusterScene now) {
        var acknowledged = now.writes().acknowledged();
        var attempt = now.writes().attempt();
        if (acknowledged.size() > before.writes().acknowledged().size()) {
            reported.clear();
            news.add(acknowledgement(acknowledged.get(acknowledged.size() - 1), now));
        } else if (attempt.number() > 0 && !attempt.equals(before.writes().attempt())) {
            attempt(attempt, before.writes().attempt(), now).filter(this::isNew).ifPresent(news::add);
        }
        var losses = now.network().losses();
        if (!losses.isEmpty()) {
            Optional.of(losses(losses)).filter(each -> !losses.get(0).isCut() || isNew(each)).ifPresent(news::add);
        }
        var read = now.reads().seen().subList(before.reads().seen().size(), now.reads().seen().size());
        if (read.stream().anyMatch(now.reads()::isRepeated)) {
            news.add(News.major("The consumer reads " + Words.marked(read) + ", so it has got the same record twice."));
        } else if (!read.isEmpty()) {
            news.add(News.routine("The consumer reads " + Words.marked(read) + "."));
        }
        now.lost().stream().filter(value -> !before.lost().contains(value)).forEach(value -> news.add(lost(value, now)));
    }

    /** After a move of the reader, even the same failure is news again. */
    void forget() {
        reported.clear();
    }

    private boolean isNew(News news) {
        return !reported.contains(news.sentence()) && reported.add(news.sentence());
    }

    private static News acknowledgement(Acknowledged record, ClusterScene now) {
        var isr = now.leadership().isr();
        var lacking = isr.stream()
            .filter(id -> now.node(id).log().stream().noneMatch(entry -> entry.value().equals(record.value()))).toList();
        var why = !now.setup().waitsForAll() ? "without waiting for any copy, because `acks` is 1."
            : !lacking.isEmpty() ? "although it is missing on " + Words.brokers(lacking) + "."
            : isr.size() == 3 ? "because all three brokers have it."
            : isr.size() == 2 ? "because it is on " + Words.brokers(isr) + ", the two that are in sync."
            : "because no other broker is in sync.";
        return News.routine("Broker " + record.broker() + " acknowledges `" + record.value() + "`, " + why)
            .with(record.broker(), ClusterScene.PRODUCER, record.value() + " is stored");
    }

    private static Optional<News> attempt(Attempt attempt, Attempt before, ClusterScene now) {
        var broker = "broker " + attempt.broker();
        var letter = "`" + now.writes().current() + "`";
        if (!attempt.failure().isEmpty()) {
            return Optional.of(failure(attempt, broker, letter, now));
        }
        if (attempt.number() == 1 && before.broker() == attempt.broker() || now.node(attempt.broker()).isDown()) {
            return Optional.empty();
        }
        var sentence = attempt.broker() == before.broker() ? "The producer sends " + letter + " again."
            : "The producer learns that " + broker + " leads, and sends " + letter + " there.";
        return Optional.of(News.routine(sentence).with(ClusterScene.PRODUCER, attempt.broker(), now.writes().current()));
    }

    private static News failure(Attempt attempt, String broker, String letter, ClusterScene now) {
        var rejects = Words.capital(broker) + " rejects " + letter + ", because ";
        var news = News.major(switch (attempt.failure()) {
            case Attempt.NO_CONNECTION -> now.node(attempt.broker()).state() == State.RUNNING
                ? "The producer's connection breaks, so it cannot know whether " + letter + " was stored."
                : "The producer cannot reach " + broker + ", so it asks the others who leads.";
            case Attempt.NO_RESPONSE -> "The producer has got no response, so it cannot know whether " + letter + " was stored.";
            case "NOT_ENOUGH_REPLICAS" -> rejects + "fewer brokers are in sync than `min.insync.replicas` requires.";
            case "NOT_ENOUGH_REPLICAS_AFTER_APPEND" -> Words.capital(broker) + " has " + letter + ", but too few others do.";
            case "REQUEST_TIMED_OUT" -> Words.capital(broker) + " cannot acknowledge " + letter + ", because copies are missing.";
            case "NOT_LEADER_OR_FOLLOWER" -> rejects + "it does not lead.";
            case "OUT_OF_ORDER_SEQUENCE_NUMBER" -> rejects + "it lacks the record before; the producer starts a new sequence.";
            default -> rejects + "of `" + attempt.failure() + "`.";
        });
        var isResponse = !attempt.failure().equals(Attempt.NO_CONNECTION) && !attempt.failure().equals(Attempt.NO_RESPONSE);
        return isResponse ? news.with(attempt.broker(), ClusterScene.PRODUCER, "error") : news;
    }

    /** Only copies are sent to two brokers in the same moment. */
    private static News losses(List<Loss> losses) {
        var loss = losses.get(0);
        var letter = "`" + loss.value() + "`";
        var what = loss.kind() == Kind.LOSE_RESPONSE ? "the response to " + letter
            : loss.kind() == Kind.LOSE_RECORD ? letter + " on its way to broker " + loss.to()
            : losses.size() > 1 ? "both copies of " + letter : "the copy of " + letter + " for broker " + loss.to();
        return new News((loss.isCut() ? "The cut stops " : "The network loses ") + what + ".", true, losses.stream()
            .map(each -> new Label(each.from(), each.to(), each.kind() == Kind.LOSE_RESPONSE ? "response" : each.value(), true))
            .toList());
    }

    private static News lost(String value, ClusterScene now) {
        return News.major("`" + value + "` is lost: " + (now.isAcknowledged(value) ? "it was acknowledged" : "it was read")
            + ", but a new consumer does not find it on the leader.");
    }
}
