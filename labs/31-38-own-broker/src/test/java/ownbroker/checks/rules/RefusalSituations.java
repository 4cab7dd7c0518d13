package ownbroker.checks.rules;

import java.io.IOException;
import java.util.HashMap;
import java.util.Map;

/** Lets a leader search for the place where a follower agrees with it. Any steps will do, if they aren't wasteful. */
final class RefusalSituations extends ReplicationSituations {
    private static final int REFUSALS_FOR_GAP = 2;

    private Terms terms;
    private int term;
    private Yours leader;

    RefusalSituations(Scenario test) throws IOException {
        super(test, "onRefused");
    }

    void onRefused() throws IOException {
        generate(400, () -> {
            var pair = leaderAndFollower();
            terms = pair.one();
            term = terms.last();
            var committed = committedIn(terms, pair.other());
            var ids = dice.shuffled(Clusters.anyIds(dice, dice.oneOf(3, 3, 5)));
            tell("A leader has entries of the terms %s, and has committed %d.", terms, committed);
            leader = node(terms, committed, ids.size(), term);
            ids.stream().skip(2).filter(id -> dice.oneIn(2)).forEach(this::confirm);
            if (dice.laterOneIn(4)) {
                confirm(ids.get(1));
                tell("Node %d comes back with an older copy of its disk.", ids.get(1));
            }
            search(ids.get(1), pair.other());
            if (ids.size() > 3 && !leader.byNode("next").containsKey(ids.get(2))) {
                search(ids.get(2), terms.upTo(dice.edgeOr(0, terms.size())));
            }
            expectUntouched(leader, terms, committed, "A refusal changes only the leader's view of that follower.");
            for (int left = dice.laterOneIn(5) ? 4 : 0; left > 0 && accepts(ids.get(1)); left--) {
                leader.call("lead", ++term);
                terms = stored();
                tell("Before it sends any entry, the leader has to win term %d. Then it has %s.", term, terms);
                search(ids.get(1), pair.other());
            }
        });
    }

    /** Ends a search, because an answer may reset its own fields in onAccepted. That task's own tests report its failures. */
    private boolean accepts(int id) {
        try {
            leader.call("onAccepted", id, leader.get("excerptFor", id));
            tell("Node %d accepts an excerpt.", id);
            return true;
        } catch (AssertionError openOrWrong) {
            return false;
        }
    }

    private void confirm(int id) {
        var count = dice.edgeOr(0, terms.size());
        tell("Node %d has confirmed %s.", id, entries(count));
        leader.byNode("next").put(id, count);
        leader.byNode("matching").put(id, count);
    }

    private void search(int id, Terms follower) {
        tell("Node %d has %s.", id, follower);
        var others = viewOfOthers(id);
        var common = terms.commonWith(follower);
        var gaps = 0;
        var sent = leader.get("excerptFor", id);
        var origin = Math.min(startOf(sent), follower.size());
        for (; startOf(sent) > common; sent = leader.get("excerptFor", id)) {
            if (startOf(sent) > follower.size() && ++gaps > REFUSALS_FOR_GAP) {
                fail("The leader's next excerpt starts at " + startOf(sent) + ".",
                    "The follower's answer says where its journal ends, and it might lack a million entries.");
            }
            var next = refuse(id, sent, follower.size());
            expectBetween("next", lowestStart(startOf(sent), origin, follower), Integer.MAX_VALUE, next,
                next < 0 ? "No excerpt can start before index 0."
                    : "The journals agree up to index " + common + ". The leader would send much of its journal again.", "");
        }
        expect("next and matching of the other nodes", others, viewOfOthers(id), "This refusal says nothing about them.");
    }

    /** Returns the start of the next excerpt. */
    private int refuse(int id, Yours sent, int followerSize) {
        var limit = startOf(sent);
        if (dice.laterOneIn(4)) {
            terms = terms.plus(term, 1);
            leader.call("propose", requestAt(terms, terms.size() - 1));
            tell("A client's request is appended while an excerpt is on its way.");
            // The first guess is the journal's end, so an answer may count back from the new end.
            limit = leader.<Integer>byNode("next").getOrDefault(id, terms.size());
        }
        tell("Node %d refuses an excerpt with start %d.", id, startOf(sent));
        leader.call("onRefused", id, sent, followerSize);
        expect("its number of matching entries", 0, leader.byNode("matching").getOrDefault(id, 0),
            "A refusal confirms nothing, so the leader no longer knows which entries this node has.");
        int next = leader.<Integer>byNode("next").getOrDefault(id, terms.size());
        expectBetween("next", Integer.MIN_VALUE, limit - 1, next, "", "Each refusal must lead to an earlier start.");
        return next;
    }

    /** Leaves room for halving, for steps that grow, and for going back a whole term after a different entry. */
    private int lowestStart(int refused, int origin, Terms follower) {
        var common = terms.commonWith(follower);
        var lowest = Math.min(common / 2, common - 4 * (origin - common + 1)) - 1;
        if (refused <= follower.size() || common < follower.size()) {
            lowest = Math.min(lowest, terms.all().indexOf(terms.before(Math.max(1, common))) - 1);
        }
        return Math.max(0, lowest);
    }

    private Map<String, Object> viewOfOthers(int id) {
        var view = new HashMap<String, Object>();
        for (var field : new String[] {"next", "matching"}) {
            var values = new HashMap<>(leader.byNode(field));
            values.remove(id);
            view.put(field, values);
        }
        return view;
    }

    private static int startOf(Yours excerpt) {
        return (int) excerpt.call("start");
    }
}
