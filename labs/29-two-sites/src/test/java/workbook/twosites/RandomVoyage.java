package workbook.twosites;

import static brokerfromscratch.testkit.check.Expect.expect;
import static brokerfromscratch.testkit.twosites.SitesByHand.names;
import static brokerfromscratch.testkit.twosites.SitesByHand.reading;

import brokerfromscratch.testkit.twosites.SiteByHand;
import brokerfromscratch.testkit.twosites.SitesByHand;
import brokerfromscratch.testkit.twosites.SitesByHand.Send;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.function.Predicate;
import workbook.twosites.RandomMoves.Move;

/** A gateway between two sites that fail at random. After each upload, all rules of step 1 must hold. */
final class RandomVoyage {
    private static final long PATIENCE_MS = 25_000;
    private static final long NEVER = Long.MAX_VALUE;

    private final SitesByHand both = new SitesByHand();
    private final Gateway gateway;
    private final long patienceMs;
    private final List<Reading> added = new ArrayList<>();
    private final Set<String> acknowledged = new HashSet<>();       // since the last change
    private SiteByHand inUse = both.east;
    // Correct gateways differ in when exactly they change, so there is an earliest time and a latest one.
    private long mayChangeAtMs = NEVER;
    private long mustChangeAtMs = NEVER;
    private long lastFailureMs = -1;
    private boolean isSiteKnown = true;                             // false if it may have changed without a send

    RandomVoyage(long patienceMs) {
        this.gateway = new Gateway(both.east, both.west, patienceMs);
        this.patienceMs = patienceMs;
    }

    static RandomMoves<RandomVoyage> story() {
        return new RandomMoves<>(() -> new RandomVoyage(PATIENCE_MS), List.of("var both = new SitesByHand()",
            "var gateway = new Gateway(both.east, both.west, " + PATIENCE_MS + ")"), RandomVoyage::moves);
    }

    private static List<Move<RandomVoyage>> moves(Random random) {
        var moves = new ArrayList<Move<RandomVoyage>>();
        var numbers = new int[3];
        var clockMs = 0L;
        while (moves.size() < 80) {
            int kind = random.nextInt(10);
            if (kind < 3) {
                int container = random.nextInt(numbers.length);
                var name = "abc".substring(container, container + 1) + ++numbers[container];
                moves.add(Move.of(voyage -> voyage.add(reading(name)), "gateway.add(reading(\"%s\"))", name));
            } else if (kind < 7) {
                long nowMs = clockMs += 1_000 * random.nextInt(1, 20);
                moves.add(Move.of(voyage -> voyage.upload(nowMs), "gateway.upload(%d)", nowMs));
            } else {
                moves.add(onLand(random.nextBoolean() ? "east" : "west", random));
            }
        }
        long endMs = clockMs;
        moves.add(Move.of(voyage -> voyage.calmDown(endMs), """
            both.east.recover(); both.west.recover()
            for (int i = 0; i < 4; i++) { gateway.upload(%d); for (var site : List.of(both.east, both.west)) { \
            site.mirror(0, 999); site.mirror(1, 999); } }""", endMs));
        return moves;
    }

    private static Move<RandomVoyage> onLand(String site, Random random) {
        int partition = random.nextInt(2);
        int count = random.nextInt(1, 4);
        return switch (random.nextInt(9)) {
            case 0, 1 -> Move.of(voyage -> voyage.site(site).fail(), "both.%s.fail()", site);
            case 2 -> Move.of(voyage -> voyage.site(site).loseResponses(), "both.%s.loseResponses()", site);
            case 3, 4 -> Move.of(voyage -> voyage.site(site).recover(), "both.%s.recover()", site);
            default -> Move.of(voyage -> voyage.site(site).mirror(partition, count), "both.%s.mirror(%d, %d)", site, partition,
                count);
        };
    }

    SiteByHand site(String name) {
        return name.equals("east") ? both.east : both.west;
    }

    void add(Reading reading) {
        added.add(reading);
        gateway.add(reading);
    }

    private List<String> addedExcept(Predicate<Reading> fine) {
        return names(added.stream().filter(fine.negate()).toList());
    }

    void upload(long nowMs) {
        var isOverdue = lastFailureMs > mustChangeAtMs;
        both.sends.clear();
        gateway.upload(nowMs);
        if (both.sends.isEmpty()) {
            mustChangeAtMs = NEVER;
        } else if (isOverdue) {
            expect("the site of the last upload", both.sends.get(both.sends.size() - 1).site()).toSatisfy(
                both.sends.stream().anyMatch(send -> site(send.site()) != inUse), both.other(inUse).name(),
                "Each send to " + inUse.name() + " has failed for longer than patienceMs.");
        }
        both.sends.forEach(send -> follow(send, nowMs));
        var kept = gateway.kept();
        var atBoth = both.east.readings();
        atBoth.retainAll(both.west.readings());
        expect("the readings that are forgotten, but not at both sites", addedExcept(r -> kept.contains(r) || atBoth.contains(r)))
            .toBe(List.of(), "If the one site that has them is lost now, so are they.");
        if (both.sends.isEmpty() ? !excuseSilence(kept, nowMs) : both.sends.stream().allMatch(Send::acknowledged)) {
            expect("the readings that the site in use lacks", addedExcept(inUse.readings()::contains)).toBe(List.of(),
                "No send of the last upload has failed, so " + inUse.name() + " should have all of them.");
        }
    }

    /**
     * Returns true if an upload without a send can be right, although the site in use lacks readings. A gateway may ask a site
     * before it sends, and count an exception of that question as a failed send. So it can change the site without any send.
     */
    private boolean excuseSilence(List<Reading> kept, long nowMs) {
        if (isDown(inUse) && !acknowledged.containsAll(names(kept))) {
            lastFailureMs = nowMs;
            mayChangeAtMs = Math.min(mayChangeAtMs, nowMs + patienceMs);
        }
        var other = both.other(inUse);
        var mayHaveChanged = nowMs >= mayChangeAtMs;
        isSiteKnown &= !(mayHaveChanged && isDown(other));
        return isDown(inUse) || mayHaveChanged && (isDown(other) || other.readings().containsAll(added));
    }

    private static boolean isDown(Uplink site) {
        try {
            site.has(List.of());
            return false;
        } catch (IOException e) {
            return true;
        }
    }

    /** Both sites work again, and the mirrors catch up. */
    private void calmDown(long nowMs) {
        var sites = List.of(both.east, both.west);
        sites.forEach(SiteByHand::recover);
        for (int i = 0; i < 4; i++) {
            upload(nowMs);
            sites.forEach(site -> site.mirror(0, 999));
            sites.forEach(site -> site.mirror(1, 999));
        }
        expect("the kept readings at the end", names(gateway.kept()))
            .toBe(List.of(), "Both sites work, and have had all readings for two uploads.");
    }

    private void follow(Send send, long nowMs) {
        if (site(send.site()) != inUse || !isSiteKnown) {
            expect("the site of a send", send.site()).toSatisfy(nowMs >= mayChangeAtMs, inUse.name(),
                inUse.name() + " has not failed for patienceMs yet, counted from its first failure after a success or a change.");
            inUse = site(send.site());
            acknowledged.clear();
            mayChangeAtMs = isSiteKnown ? lastFailureMs + patienceMs : nowMs;
            isSiteKnown = true;
            mustChangeAtMs = NEVER;
        }
        expect("the readings that are sent again", send.readings().stream().filter(acknowledged::contains).toList())
            .toBe(List.of(), inUse.name() + " has acknowledged them, and the gateway has not changed the site since then.");
        expect("the order of a send", send.readings()).toBe(names(added).stream().filter(send.readings()::contains).toList(),
            "The oldest reading comes first, and each one comes once.");
        if (send.acknowledged()) {
            acknowledged.addAll(send.readings());
            mayChangeAtMs = NEVER;
            mustChangeAtMs = NEVER;
        } else {
            lastFailureMs = nowMs;
            mayChangeAtMs = Math.min(mayChangeAtMs, nowMs + patienceMs);
            mustChangeAtMs = Math.min(mustChangeAtMs, nowMs + patienceMs);
        }
    }
}
