package brokerfromscratch.playground.replication;

import static brokerfromscratch.playground.replication.NodeIds.NONE;

import brokerfromscratch.playground.game.Words;
import brokerfromscratch.playground.replication.ClusterScene.Node;
import brokerfromscratch.playground.replication.ClusterScene.State;
import brokerfromscratch.playground.replication.ClusterSetup.Option;
import brokerfromscratch.playground.replication.Message.Type;
import brokerfromscratch.recording.Logs.Entry;
import java.util.List;
import java.util.stream.Stream;

/** Describes what has changed among the brokers from one scene to the next. A reason is given only if the facts show it. */
record BrokerNews(ClusterScene before, ClusterScene now, GameHistory history) {
    void addTo(List<News> news) {
        if (now.controller() != before.controller()) {
            news.add(controllerChange());
        }
        addControllerDecisions(news);
        now.nodes().forEach(node -> addChangeOfBroker(before.node(node.id()), node, news));
    }

    private News controllerChange() {
        if (now.controller() == NONE) {
            return News.major("Broker " + before.controller() + " is no longer the controller.")
                .because(!now.hasPartner(before.controller()), "it has lost its majority");
        }
        return News.major("A majority of the brokers elects broker " + now.controller()
            + " as the controller, which chooses leaders.");
    }

    private void addControllerDecisions(List<News> news) {
        var was = before.leadership();
        var is = now.leadership();
        var fenced = now.brokers(node -> node.isFenced() && !before.node(node.id()).isFenced());
        fenced.forEach(id -> news.add(fencing(id)));
        var left = GameHistory.without(was.isr(), is.isr());
        var joined = GameHistory.without(is.isr(), was.isr());
        if (is.leader() != was.leader()) {
            news.add(leaderChange());
        } else if (left.size() == 1 && left.equals(fenced)) {
            news.add(News.routine("It no longer counts as in sync."));
        } else if (!left.isEmpty()) {
            left.forEach(id -> news.add(leaving(now.node(id), is.leader())));
        } else if (!joined.isEmpty()) {
            news.add(joining(joined));
        }
    }

    private News leaderChange() {
        var leadership = now.leadership();
        if (leadership.leader() != NONE) {
            return history.elections.get(history.elections.size() - 1).news();
        }
        var complete = Stream.concat(leadership.isr().stream(), leadership.eligible().stream()).map(now::node);
        return News.major("Nobody leads now.")
            .because(complete.allMatch(Node::isFenced), "no available broker is sure to have all committed records");
    }

    private News joining(List<Integer> joined) {
        var areUp = joined.stream().map(now::node).noneMatch(Node::isDown);
        return News.major(Words.capital(Words.brokers(joined, "counts", "count")) + " as in sync again.")
            .because(areUp, joined.size() > 1 ? "they have caught up" : "it has caught up");
    }

    private News fencing(int id) {
        if (now.node(id).state() == State.STARTING) {
            return News.routine("Broker " + id + " may not lead until its start is complete.");
        }
        if (id == now.controller()) {
            return News.major("Broker " + id + " is fenced, so it may not lead.");
        }
        return News.major("The controller gives up on broker " + id + ".")
            .because(now.refuses(id, now.controller()), "that broker refuses connections")
            .because(history.isLongSilence(id, now.controller()), "that broker has been silent for `broker.session.timeout.ms`")
            .because(now.node(id).isDown(), "it cannot connect to that broker");
    }

    /** Describes a broker that leaves the in-sync list. If the controller has fenced it, its lag was not the reason. */
    private News leaving(Node node, int leader) {
        var isDroppedByLeader = leader != NONE && !node.isFenced();
        return News.major("Broker " + node.id() + " no longer counts as in sync.")
            .because(node.state() == State.STARTING, "it may have lost records in its crash")
            .because(isDroppedByLeader && history.isLongSilence(node.id(), leader),
                "it has not caught up within `replica.lag.time.max.ms`");
    }

    private void addChangeOfBroker(Node was, Node is, List<News> news) {
        var name = "Broker " + is.id();
        var removed = GameHistory.without(was.log(), is.log());
        var added = GameHistory.without(is.log(), was.log());
        if (was.state() == State.STARTING && is.state() == State.RUNNING) {
            news.add(News.major(name + " is back" + recordsAfterStart(is.log(), removed) + "."));
        } else if (!removed.isEmpty()) {
            news.add(News.major(name + " removes " + Readings.inWords(removed) + " from its log.").because(
                now.hasLeader() && !now.node(now.leadership().leader()).log().containsAll(removed), "the leader's log differs"));
        } else if (!added.isEmpty()) {
            news.add(history.isTaken(added.get(0), was, is) ? withCopies(stored(was, is, added)) : copied(is, added));
        } else if (before.isOldLeader(is.id()) && is.leadsEpoch() == NONE) {
            news.add(News.major(name + " learns that it no longer leads."));
        }
    }

    private static String recordsAfterStart(List<Entry> log, List<Entry> removed) {
        if (!removed.isEmpty()) {
            return ", but without " + Readings.inWords(removed);
        }
        return log.isEmpty() ? "" : ", with " + Readings.inWords(log);
    }

    private News stored(Node was, Node is, List<Entry> added) {
        var start = "Broker " + is.id() + " stores " + Readings.inWords(added);
        if (was.has(added.get(0).value())) {
            return News.major(start + " again.")
                .because(!now.setup().isOn(Option.IDEMPOTENCE), "it cannot recognise a retry with `enable.idempotence=false`");
        }
        return now.leadership().leader() == is.id() ? News.routine(start + ".").because(true, "it is the leader")
            : News.major(start + ".").because(now.isOldLeader(is.id()), "it does not know that it no longer leads");
    }

    private News withCopies(News stored) {
        var network = now.network();
        var copies = network.sent().stream()
            .filter(each -> each.type() == Type.COPY && network.messages().contains(each) && !network.stops(each)).count();
        if (copies == 0) {
            return stored;
        }
        return stored.and(News.routine(copies == 1 ? "One copy is on its way." : "Two copies are on their way."));
    }

    private News copied(Node follower, List<Entry> added) {
        var sender = now.node(history.of(added.get(0).value()).senders.get(follower.id()));
        return sender.state() == State.RUNNING
            ? News.routine("Broker " + follower.id() + " copies " + Readings.inWords(added) + " from broker " + sender.id() + ".")
            : News.major("Broker " + follower.id() + " gets the copy of " + Readings.inWords(added)
                + " that was already on its way when broker " + sender.id() + " stopped.");
    }
}
