package brokerfromscratch.monitoring;

import brokerfromscratch.brokers.machine.BrokerFailure;
import brokerfromscratch.brokers.metrics.Samples;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Evaluates the rules of {@code deploy/prometheus/alerts.yaml} for one cluster, so that tools can show alerts without a
 * Prometheus. It knows only the forms that the file uses, and rejects others:
 *
 * <pre>
 *   metric{label="a",other=~"b|c"} &gt; 0        for each broker; also &lt;, == and !=
 *   sum by (job) (metric) != 1                 for the cluster; also max
 *   increase(metric[5m]) &gt; 0                   for each broker: a counter has grown within this time
 * </pre>
 *
 * <p>One thread at a time may call it.
 */
public final class Alerts {
    private static final Pattern EXPRESSION = Pattern.compile("(?:(?<function>sum|max) by \\(job\\) \\(|increase\\()?"
            + "(?<metric>\\w+)(?:\\{(?<labels>.*)})?(?:\\[(?<window>\\d+[sm])](?=\\) > 0$))?\\)? "
            + "(?<operator>[<>]|[!=]=) (?<limit>[\\d.]+)");

    /**
     * An alert whose condition holds.
     *
     * @param brokers  for which it holds; empty if it is about the whole cluster
     * @param isFiring false while it is pending: its condition has not held for long enough yet
     */
    public record Alert(String name, String summary, List<String> brokers, boolean isFiring) {}

    private record Rule(String name, String function, String metric, List<String> labels, long windowMs, String operator,
            double limit, long forMs, String summary) {
        /** Prometheus adds the label {@code job}, and all samples here belong to one. */
        boolean selects(Samples.Sample sample) {
            return sample.name().equals(metric) && labels.stream().filter(label -> !label.startsWith("job=")).allMatch(label -> {
                var nameAndValues = label.replace("\"", "").split("=~?");
                return Stream.of(nameAndValues[1].split("\\|")).anyMatch(value -> sample.has(nameAndValues[0] + "=" + value));
            });
        }

        boolean isBeyondLimit(double value) {
            return switch (operator) {
                case ">" -> value > limit;
                case "<" -> value < limit;
                case "==" -> value == limit;
                default -> value != limit;
            };
        }
    }

    /** @param grewMs when the value has grown last; null if it was never seen to */
    private record Counter(double value, Long grewMs) {}

    private final List<Rule> rules = new ArrayList<>();
    private final Map<String, Long> holdsSinceMs = new HashMap<>();            // by rule and broker
    private final Map<String, Counter> counters = new HashMap<>();             // by rule, broker and labels

    /** Reads the rules that belong to mini-broker/target/mini-broker.jar. */
    public static Alerts of(Path brokerJar) throws IOException {
        var file = brokerJar.toAbsolutePath().getParent().resolveSibling("deploy/prometheus/alerts.yaml");
        return new Alerts(Files.readString(file));
    }

    /** @param yaml has {@code alert}, {@code expr}, {@code for} and {@code summary} on one line each */
    public Alerts(String yaml) {
        Stream.of(yaml.split("(?m)^ *- (?=alert:)")).skip(1).map(Alerts::rule).forEach(rules::add);
    }

    private static Rule rule(String text) {
        var expression = field(text, "expr");
        var parts = EXPRESSION.matcher(expression);
        if (!parts.matches()) {
            throw new BrokerFailure("only Prometheus can evaluate the alert " + field(text, "alert") + ": " + expression);
        }
        var labels = parts.group("labels") == null ? List.<String>of() : List.of(parts.group("labels").split(", ?"));
        return new Rule(field(text, "alert"), parts.group("function"), parts.group("metric"), labels,
                millis(parts.group("window")), parts.group("operator"), Double.parseDouble(parts.group("limit")),
                millis(field(text, "for")), field(text, "summary"));
    }

    private static String field(String rule, String name) {
        return rule.lines().map(String::strip).filter(line -> line.startsWith(name + ":"))
                .map(line -> line.substring(name.length() + 1).strip()).findFirst().orElse("");
    }

    private static long millis(String duration) {
        return duration == null || duration.isEmpty() ? 0 : Duration.parse("PT" + duration).toMillis();
    }

    /**
     * Returns the alerts whose conditions hold. Call this every few seconds.
     *
     * @param brokers the metrics of each broker by its name; {@link Samples#NONE} if it has not answered
     */
    public List<Alert> evaluate(Map<String, Samples> brokers, long nowMs) {
        var alerts = new ArrayList<Alert>();
        var stillHolding = new HashMap<String, Long>();
        for (var rule : rules) {
            var where = holdsFor(rule, brokers, nowMs);
            where.stream().map(broker -> rule.name() + " " + broker)
                    .forEach(key -> stillHolding.put(key, holdsSinceMs.getOrDefault(key, nowMs)));
            var isFiring = where.stream().anyMatch(each -> nowMs - stillHolding.get(rule.name() + " " + each) >= rule.forMs());
            if (!where.isEmpty()) {
                alerts.add(new Alert(rule.name(), rule.summary(), rule.function() == null ? where : List.of(), isFiring));
            }
        }
        holdsSinceMs.clear();
        holdsSinceMs.putAll(stillHolding);
        return alerts;
    }

    private List<String> holdsFor(Rule rule, Map<String, Samples> brokers, long nowMs) {
        if (rule.function() == null) {
            return brokers.keySet().stream().sorted()
                    .filter(broker -> values(rule, broker, brokers.get(broker), nowMs).stream().anyMatch(rule::isBeyondLimit))
                    .toList();
        }
        var all = brokers.keySet().stream().flatMap(broker -> values(rule, broker, brokers.get(broker), nowMs).stream())
                .mapToDouble(value -> value).summaryStatistics();
        var holds = all.getCount() > 0 && rule.isBeyondLimit(rule.function().equals("sum") ? all.getSum() : all.getMax());
        return holds ? List.of("cluster") : List.of();
    }

    private List<Double> values(Rule rule, String broker, Samples samples, long nowMs) {
        var up = new Samples.Sample("up", "", samples.all().isEmpty() ? 0 : 1);
        var selected = Stream.concat(Stream.of(up), samples.all().stream()).filter(rule::selects);
        if (rule.windowMs() == 0) {
            return selected.map(Samples.Sample::value).toList();
        }
        return selected.map(sample -> hasGrown(rule, broker, sample, nowMs) ? 1.0 : 0.0).toList();
    }

    private boolean hasGrown(Rule rule, String broker, Samples.Sample sample, long nowMs) {
        var counter = counters.merge(rule.name() + " " + broker + " " + sample.labels(), new Counter(sample.value(), null),
                (before, now) -> new Counter(now.value(), now.value() > before.value() ? Long.valueOf(nowMs) : before.grewMs()));
        return counter.grewMs() != null && nowMs - counter.grewMs() <= rule.windowMs();
    }
}
