package workbook.twosites;

import static brokerfromscratch.testkit.check.Expect.expect;
import static brokerfromscratch.testkit.twosites.SitesByHand.names;
import static brokerfromscratch.testkit.twosites.SitesByHand.reading;

import brokerfromscratch.testkit.twosites.SiteByHand;
import brokerfromscratch.testkit.twosites.SitesByHand;
import brokerfromscratch.testkit.twosites.SitesByHand.Send;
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
    private final Gateway gateway = new Gateway(both.east, both.west, PATIENCE_MS);
    private final List<Reading> added = new ArrayList<>();
    private final Set<String> acknowledged = new HashSet<>();       // since the last change
    private SiteByHand inUse = both.east;
    // Correct gateways differ in when exactly they change, so there is an earliest time and a latest one.
    private long mayChangeAtMs = NEVER;
    private long mustChangeAtMs = NEVER;
    private long lastFailureMs = -1;

    static RandomMoves<RandomVoyage> story() {
        return new RandomMoves<>(RandomVoyage::new, List.of("var both = new SitesByHand()",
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

    private SiteByHand site(String name) {
        return name.equals("east") ? both.east : both.west;
    }

    private void add(Reading reading) {
        added.add(reading);
        gateway.add(reading);
    }

    private List<String> addedExcept(Predicate<Reading> fine) {
        return names(added.stream().filter(fine.negate()).toList());
    }

    private void upload(long nowMs) {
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
        var mayHaveChanged = both.sends.isEmpty() && nowMs >= mayChangeAtMs && both.other(inUse).readings().containsAll(added);
        if (both.sends.stream().allMatch(Send::acknowledged) && !mayHaveChanged) {
            expect("the readings that the site in use lacks", addedExcept(inUse.readings()::contains)).toBe(List.of(),
                "No send of the last upload has failed, so " + inUse.name() + " should have all of them.");
        }
    }

    private void follow(Send send, long nowMs) {
        if (site(send.site()) != inUse) {
            expect("the site of a send", send.site()).toSatisfy(nowMs >= mayChangeAtMs, inUse.name(),
                inUse.name() + " has not failed for patienceMs yet. Count anew after a success, and after a change.");
            inUse = site(send.site());
            acknowledged.clear();
            mayChangeAtMs = lastFailureMs + PATIENCE_MS;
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
            mayChangeAtMs = Math.min(mayChangeAtMs, nowMs + PATIENCE_MS);
            mustChangeAtMs = Math.min(mustChangeAtMs, nowMs + PATIENCE_MS);
        }
    }
}
