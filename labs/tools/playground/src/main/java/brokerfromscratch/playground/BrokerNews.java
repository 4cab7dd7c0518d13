package brokerfromscratch.playground;

import brokerfromscratch.playground.ClusterScene.Leadership;
import brokerfromscratch.playground.ClusterScene.Node;
import brokerfromscratch.playground.ClusterScene.State;
import brokerfromscratch.playground.Setup.Option;
import brokerfromscratch.recording.Logs.Entry;
import java.util.List;

/** Says what has changed among the brokers from one scene to the next. Each reason is a fact of these scenes. */
record BrokerNews(ClusterScene before, ClusterScene now) {
    void addTo(List<News> news) {
        if (now.controller() != before.controller()) {
            news.add(News.major(now.controller() == ClusterScene.NONE
                ? "Broker " + before.controller() + " is no longer the controller, because it has lost its majority."
                : "A majority of the brokers elects broker " + now.controller() + " as the controller, which chooses leaders."));
        }
        decision(news);
        now.nodes().forEach(node -> broker(before.node(node.id()), node, news));
    }

    private void decision(List<News> news) {
        var was = before.leadership();
        var is = now.leadership();
        var fenced = now.nodes().stream().filter(node -> node.isFenced() && !before.node(node.id()).isFenced()).toList();
        fenced.forEach(node -> news.add(fencing(node)));
        var left = without(was.isr(), is.isr());
        var joined = without(is.isr(), was.isr());
        if (is.leader() != was.leader()) {
            news.add(News.major(is.leader() == ClusterScene.NONE
                ? "Nobody leads now, because no running broker is sure to have all records."
                : "Broker " + is.leader() + " becomes the leader, " + whyElected(is.leader(), was)));
        } else if (!left.isEmpty() && !fenced.isEmpty()) {
            news.add(News.routine("It no longer counts as in sync."));
        } else if (!left.isEmpty()) {
            left.forEach(id -> news.add(News.major("Broker " + id + " no longer counts as in sync, " + whyLeft(now.node(id)))));
        } else if (!joined.isEmpty()) {
            news.add(News.major(Words.capital(Words.brokers(joined)) + (joined.size() > 1 ? " have" : " has")
                + " caught up, and " + (joined.size() > 1 ? "are" : "is") + " in sync again."));
        }
    }

    private News fencing(Node node) {
        return node.state() == State.STARTING ? News.routine("Broker " + node.id() + " may not lead until its start is complete.")
            : News.major("The controller gives up on broker " + node.id()
                + (now.refuses(node.id(), now.controller()) ? ", which refuses connections."
                    : ", which has been silent for too long."));
    }

    private String whyElected(int leader, Leadership was) {
        if (now.node(leader).isDown()) {
            return "because the controller does not know yet that it is dead.";
        } else if (was.isr().contains(leader)) {
            return "because it was in sync.";
        } else if (was.eligible().contains(leader)) {
            return "because nothing was committed after it had left.";
        }
        return now.setup().isOn(Option.UNCLEAN) ? "although it may lack records: an unclean election."
            : "because no other running broker has a longer log.";
    }

    private static String whyLeft(Node node) {
        return node.state() == State.STARTING ? "because it may have lost records in its crash."
            : "because it was behind for too long.";
    }

    private void broker(Node was, Node is, List<News> news) {
        var name = "Broker " + is.id();
        var removed = without(was.log(), is.log());
        var added = without(is.log(), was.log());
        if (was.state() == State.STARTING && is.state() == State.RUNNING) {
            news.add(News.major(name + " is back" + (!removed.isEmpty() ? ", but without " + Words.marked(removed) + "."
                : is.log().isEmpty() ? "." : ", with " + Words.marked(is.log()) + ".")));
        } else if (!removed.isEmpty()) {
            news.add(News.major(name + " removes " + Words.marked(removed) + " from its log, which must match the leader's."));
        } else if (!added.isEmpty()) {
            news.add(is.leadsEpoch() != ClusterScene.NONE ? stored(was, is, added)
                : News.routine(name + " copies " + Words.marked(added) + " from the leader."));
        } else if (before.isOldLeader(is.id()) && is.leadsEpoch() == ClusterScene.NONE) {
            news.add(News.major(name + " learns that it no longer leads."));
        }
    }

    private News stored(Node was, Node is, List<Entry> added) {
        var start = "Broker " + is.id() + " stores " + Words.marked(added);
        if (was.log().stream().anyMatch(entry -> entry.value().equals(added.get(0).value()))) {
            return News.major(start + " a second time, because nothing shows that it is the same record.");
        }
        return now.isOldLeader(is.id()) ? News.major(start + ", because it does not know that it has been replaced.")
            : News.routine(start + ", because it is the leader.");
    }

    private static <T> List<T> without(List<T> all, List<T> others) {
        return all == others ? List.of() : all.stream().filter(each -> !others.contains(each)).toList();
    }
}
