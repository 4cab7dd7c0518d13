package ownbroker.checks.rules;

import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.Future;

/** Plays the followers and clients of a leader. Each follower has at most one excerpt on its way, as with {@code Peer}. */
final class AcceptanceSituations extends ReplicationSituations {
    private final Map<Integer, Integer> sizes = new HashMap<>();
    private final Map<Integer, Integer> confirmed = new TreeMap<>();
    private final Map<Integer, Integer> next = new TreeMap<>();
    private final Map<Integer, Yours> onTheirWay = new HashMap<>();
    private final Map<Integer, Future<?>> responses = new HashMap<>();
    private List<Integer> followers;
    private Terms terms;
    private int term;
    private int committed;
    private Yours leader;

    AcceptanceSituations(Scenario test) throws IOException {
        super(test, "onAccepted");
    }

    void onAccepted() throws IOException {
        generate(400, () -> {
            begin();
            for (int left = dice.size(3, 24); left > 0; left--) {
                if (dice.laterOneIn(25)) {
                    lead();
                } else if (dice.laterOneIn(40)) {
                    copyNewEntriesTo(dice.oneOf(followers));
                    perhapsLoseEntries();
                    lead();
                    copyNewEntriesTo(dice.oneOf(followers));
                } else if (dice.oneIn(5)) {
                    propose();
                } else {
                    answer(dice.oneOf(followers));
                }
            }
            expect("the journal", terms, stored(), "A leader's journal grows only by proposals.");
        });
    }

    private void begin() {
        var ids = dice.shuffled(Clusters.anyIds(dice, Clusters.anySize(dice)));
        followers = ids.subList(1, ids.size());
        terms = anyJournal();
        term = terms.last();
        committed = dice.oneIn(2) ? 0 : dice.edgeOr(0, terms.size());
        sizes.clear();
        responses.clear();
        // What is committed is on a majority, and the leader is one of it.
        followers.forEach(id -> sizes.put(id, dice.edgeOr(sizes.size() < ids.size() / 2 ? committed : 0, terms.size())));
        tell("Node %d is one of %d nodes, and has committed %s.", ids.get(0), ids.size(), entries(committed));
        leader = node(terms, committed, ids.size(), -1);
        lead();
    }

    private void lead() {
        term += dice.oneOf(1, 2, 3);
        leader.call("lead", term);
        terms = stored();
        List.of(confirmed, next, onTheirWay).forEach(Map::clear);
        tell("It wins term %d, and now has entries of the terms %s.", term, terms);
    }

    private void copyNewEntriesTo(int id) {
        propose();
        while (confirmed.getOrDefault(id, 0) < terms.size()) {
            answer(id);
        }
    }

    /** A rival can win if a majority has no more than it has. Then it replaces the rest, whoever had confirmed that. */
    private void perhapsLoseEntries() {
        var kept = sizes.values().stream().sorted().skip((followers.size() + 1) / 2).findFirst().orElse(terms.size());
        if (kept >= terms.size()) {
            return;
        }
        terms = terms.upTo(kept).plus(++term, 1);
        truncate(kept);
        journal.call("append", entryAt(terms, kept));
        sizes.replaceAll((id, size) -> Math.min(size, kept));
        // A node that follows has no waiting clients.
        leader.read("waiting", Map.class).clear();
        responses.clear();
        tell("Another node leads term %d, and replaces entries as in lab 38. That leaves %s.", term, terms);
    }

    private void propose() {
        for (int left = runLength(); left > 0; left--) {
            terms = terms.plus(term, 1);
            responses.put(terms.size() - 1, (Future<?>) leader.call("propose", requestAt(terms, terms.size() - 1)));
        }
        tell("Clients' requests make that %s.", terms);
    }

    private void answer(int id) {
        var sent = onTheirWay.containsKey(id) ? onTheirWay.remove(id) : excerptFor(id);
        int start = (int) sent.call("start");
        if (start > sizes.get(id)) {
            next.put(id, dice.oneIn(2) ? sizes.get(id) : dice.edgeOr(sizes.get(id), start - 1));
            leader.byNode("next").put(id, next.get(id));
            tell("Node %d refuses an excerpt, so its next is %d.", id, next.get(id));
        } else {
            accept(id, sent);
        }
        if (dice.oneIn(2)) {
            onTheirWay.put(id, excerptFor(id));
        }
    }

    /** If the entries are large, an excerpt has only the first few. */
    private Yours excerptFor(int id) {
        var start = next.getOrDefault(id, terms.size());
        var end = !confirmed.containsKey(id) ? start : dice.edgeOr(Math.min(start + 1, terms.size()), terms.size());
        return excerptOf(terms, start, end, committed);
    }

    private void accept(int id, Yours sent) {
        int end = (int) sent.call("end");
        tell("Node %d accepts an excerpt from %d to %d.", id, sent.call("start"), end);
        sizes.merge(id, end, Math::max);
        confirmed.put(id, end);
        next.put(id, end);
        var now = committedAfter(leader, terms, () -> leader.call("onAccepted", id, sent));
        expect("next", next, ofFollowers("next"), "excerptFor starts at next, so a follower would get the wrong entries.");
        expect("matching", confirmed, ofFollowers("matching"), "matching says how many entries each follower has confirmed.");
        expectCommitted(end, now);
        committed = now;
        responses.forEach((index, response) -> {
            if (response.isDone() != index < committed) {
                fail("The client of index " + index + (response.isDone() ? " has its response." : " is still waiting."),
                    "commitUpTo applies an entry, and completes the future of its index.");
            }
        });
    }

    private void expectCommitted(int end, int now) {
        var voters = followers.size() + 1;
        var least = isOnMajority(end) && terms.before(end) == term ? Math.max(committed, end) : committed;
        // An entry that every node has can't be replaced either.
        var most = confirmed.values().stream()
            .filter(count -> isOnMajority(count) && terms.before(count) == term || copiesOf(count) == voters)
            .reduce(committed, Math::max);
        if (now < least || now > most) {
            expectBetween("committed()", least, most, now,
                now < committed ? "An entry that was applied can't be undone, and would be applied a second time."
                    : copiesOf(end) + " of " + voters + " nodes have these entries, and no later leader can lack them.",
                isOnMajority(now) ? "These entries are on a majority, but a node that is away could still win and replace them."
                    : "As far as the leader knows, only " + copiesOf(now) + " of " + voters + " nodes have that many.");
        }
    }

    private boolean isOnMajority(int count) {
        return 2 * copiesOf(count) > followers.size() + 1;
    }

    private long copiesOf(int count) {
        return 1 + confirmed.values().stream().filter(each -> each >= count).count();
    }

    private Map<Integer, Object> ofFollowers(String field) {
        var values = new TreeMap<>(leader.byNode(field));
        values.keySet().retainAll(followers);
        return values;
    }
}
