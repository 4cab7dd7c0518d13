package kubernetes;

import java.util.function.IntPredicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * What Kubernetes does with a container because of its probes.
 *
 * @param container in the manifest
 */
record Probes(Value container) {
    private static final Pattern PORT = Pattern.compile("\\b\\d{4,5}\\b");

    /**
     * Returns how often a container is killed within {@code seconds}, if its answers do not change in that time. As long as the
     * startup probe fails, the liveness probe is not executed.
     *
     * @param answers true if the container answers on this port
     */
    int killsWithin(int seconds, IntPredicate answers) {
        var killer = killer(answers);
        return killer.isMissing() ? 0 : seconds / patienceSeconds(killer);
    }

    /** Returns the probe that kills the container sooner or later, if its answers never change. It is missing if none does. */
    Value killer(IntPredicate answers) {
        var startup = container.get("startupProbe");
        var decides = passes(startup, answers) ? container.get("livenessProbe") : startup;
        return passes(decides, answers) ? Value.MISSING : decides;
    }

    /** Returns whether the container is ready. Without a probe, it always is. */
    boolean isReady(IntPredicate answers) {
        return passes(container.get("readinessProbe"), answers);
    }

    private boolean passes(Value probe, IntPredicate answers) {
        return probe.isMissing() || answers.test(port(probe)) && (!asksForReadiness(probe) || answers.test(9092));
    }

    /** True if our probe also waits until clients can use the broker. {@code env -i} hides the container's variables from it. */
    boolean asksForReadiness(Value probe) {
        var command = command(probe);
        var inherits = command.contains("probe") && !command.matches("(?s).*env\\W+-i\\W.*");
        return command.contains("--ready") || command.contains("PROBE_READY=true")
            || inherits && "true".equals(container.get("env").named("PROBE_READY").get("value").text());
    }

    /** The time without an answer until Kubernetes acts. The numbers are its defaults. */
    static int patienceSeconds(Value probe) {
        return seconds(probe, probe.get("periodSeconds").number(10));
    }

    /** The same for a program that hangs. Each attempt lasts until its timeout, and the next one cannot begin earlier. */
    static int secondsToNoticeHang(Value probe) {
        return seconds(probe, Math.max(probe.get("periodSeconds").number(10), probe.get("timeoutSeconds").number(1)));
    }

    /** The longest time from the start of a container that answers until it is ready. */
    static long secondsToNoticeReady(Value probe) {
        return probe.get("initialDelaySeconds").number(0)
            + (long) probe.get("periodSeconds").number(10) * probe.get("successThreshold").number(1);
    }

    private static int seconds(Value probe, long eachAttempt) {
        var seconds = probe.get("initialDelaySeconds").number(0) + eachAttempt * probe.get("failureThreshold").number(3);
        return (int) Math.max(1, Math.min(Integer.MAX_VALUE, seconds));
    }

    /** Returns how many brokers may be stopped at the same time, as text; null if there is no limit. */
    static String mostStopped(Manifest manifest) {
        var budget = manifest.budget().get("spec");
        var least = budget.get("minAvailable");
        var most = budget.get("maxUnavailable");
        return least.isMissing() && most.isMissing() ? null
            : String.valueOf(least.isMissing() ? pods(most) : Math.max(0, Pods.COUNT - pods(least)));
    }

    /** Kubernetes rounds a percentage up. */
    static int pods(Value limit) {
        var text = String.valueOf(limit.text());
        return text.matches("\\d{1,3}%") ? (Pods.COUNT * Integer.parseInt(text.replace("%", "")) + 99) / 100 : limit.number(0);
    }

    /** The command of a probe, as a list in YAML. */
    static String command(Value probe) {
        var command = probe.get("exec", "command");
        return command.isMissing() ? "missing" : command.text() != null ? "the text " + command.text()
            : command.items().stream().map(Value::quoted).collect(Collectors.joining(", ", "[", "]"));
    }

    /** The port in {@code tcpSocket} or in the command; -1 if there is none. */
    int port(Value probe) {
        var port = probe.get("tcpSocket", "port");
        if (!port.isMissing()) {
            return port.number(container.get("ports").named(port.text()).get("containerPort").number(-1));
        }
        return probe.get("exec", "command").items().stream().map(Value::text).flatMap(word -> PORT.matcher(word).results())
            .mapToInt(found -> Integer.parseInt(found.group())).findFirst().orElse(-1);
    }
}
