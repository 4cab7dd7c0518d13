import java.math.BigDecimal;
import java.math.MathContext;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.stream.IntStream;

/**
 * Lets contestants take turns, and compares them within each round, so that a slow stretch of the machine falls on all of them.
 * In a round, each contestant has one turn at each figure. The order rotates from round to round.
 */
final class Rounds {
    static final String KAFKA = "Apache Kafka";
    static final String OURS = "mini-broker";
    private static final String LIMIT = "the limit";
    /** Student's t for 95 %, by degrees of freedom from 1. For more of them, the last value makes the interval a little wide. */
    private static final double[] T = {12.71, 4.30, 3.18, 2.78, 2.57, 2.45, 2.36, 2.31, 2.26, 2.23, 2.20, 2.18, 2.16, 2.14, 2.13};

    interface Turn {
        double take(Load load) throws Exception;
    }

    interface Step {
        void run() throws Exception;
    }

    private final Map<String, Map<String, Callable<Double>>> turns = new LinkedHashMap<>();     // by figure and contestant
    private final Map<String, Map<String, List<Double>>> values = new LinkedHashMap<>();        // the same, one for each round
    private final List<Step> afterEach = new ArrayList<>();
    private int played;
    private int measured;

    void add(String figure, List<Load> loads, Turn turn) {
        turns.put(figure, new LinkedHashMap<>());
        loads.forEach(load -> turns.get(figure).put(load.cluster().name(), () -> turn.take(load)));
    }

    void add(String figure, List<Load> loads, Turn turn, Callable<Double> limit) {
        add(figure, loads, turn);
        turns.get(figure).put(LIMIT, limit);
    }

    void afterEach(Step step) {
        afterEach.add(step);
    }

    void warmUp(int atLeast, long endNanos) throws Exception {
        repeat(atLeast, endNanos, () -> round(false));
    }

    void play(int atLeast, long endNanos) throws Exception {
        repeat(atLeast, endNanos, () -> round(true));
    }

    /** Runs a step at least this often, and then again while at least half of it fits in before the end. An end of 0 is none. */
    static void repeat(int atLeast, long endNanos, Step step) throws Exception {
        var lastNanos = 0L;
        for (int i = 0; i < atLeast || endNanos != 0 && endNanos - System.nanoTime() > lastNanos / 2; i++) {
            var began = System.nanoTime();
            step.run();
            lastNanos = System.nanoTime() - began;
        }
    }

    private void round(boolean counts) throws Exception {
        played++;
        for (var figure : turns.keySet()) {
            var order = new ArrayList<>(turns.get(figure).keySet());
            Collections.rotate(order, played);
            var results = new LinkedHashMap<String, Double>();
            for (var contestant : order) {
                try {
                    results.put(contestant, turns.get(figure).get(contestant).call());
                } catch (Exception e) {
                    throw new IllegalStateException("%s, %s: %s".formatted(contestant, figure, e), e);
                }
            }
            System.err.printf("%tT %s %d, %s: %s%n", System.currentTimeMillis(), counts ? "round" : "warm-up", played, figure,
                    results);
            if (counts) {
                results.forEach((contestant, value) -> note(figure, contestant, value));
            }
        }
        measured += counts ? 1 : 0;
        for (var step : afterEach) {
            step.run();
        }
    }

    void note(String figure, String contestant, double value) {
        values.computeIfAbsent(figure, key -> new LinkedHashMap<>()).computeIfAbsent(contestant, key -> new ArrayList<>())
                .add(value);
    }

    double medianRatio(String figure, String contestant, String other) {
        return median(ratios(values.get(figure).get(contestant), values.get(figure).get(other)));
    }

    void print() {
        if (values.isEmpty()) {
            return;
        }
        if (values.values().stream().noneMatch(row -> row.containsKey(KAFKA))) {
            System.out.printf("| %d rounds | %s |%n|---|---:|%n", measured, OURS);
            values.forEach((figure, row) -> System.out.printf("| %s | %s |%n", figure, withRange(row.get(OURS))));
            return;
        }
        var hasLimit = values.values().stream().anyMatch(row -> row.containsKey(LIMIT));
        System.out.printf("| %d rounds | %s | %s | ratio |%s%n|---|---:|---:|---:|%s%n", measured, KAFKA, OURS,
                hasLimit ? " the limit | ratio to the limit |" : "", hasLimit ? "---:|---:|" : "");
        values.forEach((figure, row) -> {
            var ours = row.get(OURS);
            var limit = row.containsKey(LIMIT) ? " %s | %s |".formatted(digits(median(row.get(LIMIT)), 3),
                    withRange(ratios(ours, row.get(LIMIT)))) : " | |";
            System.out.printf("| %s | %s | %s | %s |%s%n", figure, digits(median(row.get(KAFKA)), 3), digits(median(ours), 3),
                    withRange(ratios(ours, row.get(KAFKA))), hasLimit ? limit : "");
        });
    }

    /** Prints the geometric mean of independent ratios, with its 95 % confidence interval. */
    static void printInterval(String figure, List<Double> ratios) {
        var count = ratios.size();
        if (count < 2) {
            return;
        }
        var mean = ratios.stream().mapToDouble(Math::log).average().orElseThrow();
        var variance = ratios.stream().mapToDouble(ratio -> Math.pow(Math.log(ratio) - mean, 2)).sum() / (count - 1);
        var margin = T[Math.min(count - 1, T.length) - 1] * Math.sqrt(variance / count);
        System.out.println("| CPU, batches of 16 KiB | pairs | new / before | 95 % interval | range of the pairs |");
        System.out.printf(Locale.ROOT, "|---|---:|---:|---:|---:|%n| %s | %d | %.3f | %.3f to %.3f | %.3f to %.3f |%n", figure,
                count, Math.exp(mean), Math.exp(mean - margin), Math.exp(mean + margin), Collections.min(ratios),
                Collections.max(ratios));
    }

    private static List<Double> ratios(List<Double> above, List<Double> below) {
        return IntStream.range(0, above.size()).mapToObj(round -> above.get(round) / below.get(round)).toList();
    }

    private static double median(List<Double> values) {
        var sorted = values.stream().sorted().toList();
        return (sorted.get(sorted.size() / 2) + sorted.get((sorted.size() - 1) / 2)) / 2;
    }

    private static String withRange(List<Double> ratios) {
        return digits(median(ratios), 2) + (ratios.size() == 1 ? ""
                : " (%s to %s)".formatted(digits(Collections.min(ratios), 2), digits(Collections.max(ratios), 2)));
    }

    private static String digits(double value, int count) {
        return Double.isFinite(value) ? new BigDecimal(value).round(new MathContext(count)).toPlainString() : "";
    }
}
