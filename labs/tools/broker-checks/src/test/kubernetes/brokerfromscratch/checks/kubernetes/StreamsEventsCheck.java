package brokerfromscratch.checks.kubernetes;

import static brokerfromscratch.checks.kubernetes.Release.TIMEOUT;
import static brokerfromscratch.checks.kubernetes.Release.awaitThat;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeFalse;

import java.io.IOException;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/**
 * Runs the events of book/streams-in-production.adoc. labs/tools/LONG-TESTS.md has the command, to which you can add:
 *
 * <ul>
 *   <li>{@code -Dnaive} for the naive Deployment;
 *   <li>{@code "-Dstreams.events=scale-up,crash,volume,broker,rollout,scale-down"} for other events, or another order.
 *       {@code NAME=VALUE} in the list sets an environment variable;
 *   <li>{@code "-Dstreams.image=NAME"} for another image, and {@code "-Dstreams.containers=1000"} for less state;
 *   <li>{@code "-Dstreams.options=-XX:TieredStopAtLevel=1"} for only Java's C1 compiler, as for the times in the manual.
 * </ul>
 */
@Tag("kubernetes")
@DisplayName("On a real Kubernetes, the Kafka Streams application")
class StreamsEventsCheck {
    private static final String CONTEXT = System.getProperty("context", "");
    private static final String IMAGE = System.getProperty("image", "mini-broker:latest");
    private static final String STREAMS_IMAGE = System.getProperty("streams.image", "shipping:1");
    private static final String JAVA_OPTIONS = System.getProperty("streams.options", "");
    private static final int CONTAINERS = Integer.getInteger("streams.containers", 1_000_000);
    private static final List<String> EVENTS = List.of(System.getProperty("streams.events",
            "scale-up,rollout,crash,volume,broker,scale-down").split(","));
    private static final Pattern WAIT = Pattern.compile("longest wait (\\d+) ms");
    /** Less than two seconds' worth of readings have no result yet. */
    private static final Pattern FLOWING = Pattern.compile(", 1?\\d?\\d still waiting");
    private static final Pattern ALL_RIGHT = Pattern.compile("(?m)^(\\d+) readings, \\1 results, 0 wrong; (\\S+) has (\\d+)");

    private Release release;
    private CountsApplication counts;
    private int replicas = 1;

    @BeforeEach
    void createNamespace() throws IOException {
        assumeFalse(CONTEXT.isBlank(), "not checked: name a Kubernetes context with -Dcontext=NAME");
        release = Release.inNewNamespace(CONTEXT);
        counts = new CountsApplication(release, STREAMS_IMAGE, JAVA_OPTIONS, Boolean.getBoolean("naive"));
    }

    @AfterEach
    @Timeout(600)
    void deleteNamespace() throws IOException {
        if (release != null) {
            try (var ending = release) {
                System.out.print(ending.kubectl("get", "pods", "--output=wide"));
                // before the brokers, because a clean close waits for them
                ending.kubectl("delete", counts.workload(), "--cascade=foreground", "--ignore-not-found", TIMEOUT);
            }
        }
    }

    @Test
    @Timeout(3_600)
    @DisplayName("counts each reading once while it is scaled, replaced and killed")
    void events() throws IOException {
        release.helm("install", release.name(), Chart.PATH, "--set", "minReadySeconds=0,image=" + IMAGE);
        release.awaitBrokers();
        counts.install();
        counts.awaitTasks(replicas);
        release.kubectl("exec", counts.busyPod(), "--", "java", "-jar", "shipping.jar", "send", "c7", "-18");
        counts.startWitness(CONTAINERS);
        awaitResults();
        measure("nothing");
        for (var event : EVENTS) {
            measure(event);
            awaitAnswers("c7", "1");
        }

        release.kubectl("exec", "witness", "--", "sh", "-c", "kill 1");
        var log = release.kubectl("logs", "witness", "--follow");
        var totals = ALL_RIGHT.matcher(log);
        assertThat(totals.find()).as("each reading has one right result:%n%s", log).isTrue();
        System.out.println(totals.group());
        awaitAnswers(totals.group(2), totals.group(3));
    }

    private void measure(String event) throws IOException {
        var known = waitsMs().size();
        var began = System.nanoTime();
        cause(event);
        counts.awaitTasks(replicas);
        var seconds = TimeUnit.NANOSECONDS.toSeconds(System.nanoTime() - began);
        awaitResults();
        var longestMs = waitsMs().stream().skip(known).max(Long::compare).orElseThrow();
        System.out.printf("%s: longest wait %.1f s; settled after %d s%n", event, longestMs / 1000.0, seconds);
    }

    /** An event of the form {@code NAME=VALUE} sets a variable, which also causes a rollout. */
    private void cause(String event) throws IOException {
        switch (event) {
            case "nothing" -> { }
            case "scale-up" -> scale(3);
            case "scale-down" -> scale(1);
            case "rollout" -> release.kubectl("rollout", "restart", counts.workload());
            case "crash" -> crash(counts.busyPod());
            case "volume" -> deleteWithVolume(counts.busyPod());
            case "broker" -> crash(release.name() + "-1");
            default -> {
                assertThat(event).as("an unknown event").contains("=");
                release.kubectl("set", "env", counts.workload(), event);
            }
        }
    }

    private void scale(int wanted) throws IOException {
        replicas = wanted;
        release.kubectl("scale", counts.workload(), "--replicas=" + wanted);
    }

    /** Process 1 ignores a SIGKILL from its own container. After SIGSEGV, the JVM also ends without its shutdown hooks. */
    private void crash(String pod) throws IOException {
        var restarts = ".status.containerStatuses[0].restartCount";
        var before = release.field(pod, restarts);
        release.kubectl("exec", pod, "--", "sh", "-c", "(sleep 1; kill -SEGV 1) > /dev/null 2>&1 &");
        awaitThat(pod + " has restarted", () -> !release.field(pod, restarts).equals(before));
        release.kubectl("wait", "pod/" + pod, "--for=condition=Ready", TIMEOUT);
    }

    private void deleteWithVolume(String pod) throws IOException {
        release.kubectl("delete", "pvc/state-" + pod, "pod/" + pod, "--ignore-not-found=" + counts.isNaive(), TIMEOUT);
    }

    /** Waits for two more reports of the witness, and until it has caught up. */
    private void awaitResults() throws IOException {
        var known = waitsMs().size();
        awaitThat("results arrive", () -> waitsMs().size() >= known + 2
                && FLOWING.matcher(release.kubectl("logs", "witness", "--tail=1")).find());
    }

    private void awaitAnswers(String container, String count) throws IOException {
        for (var pod : counts.pods()) {
            awaitThat(pod + " answers " + count, () -> counts.get(pod, "/counts/" + container).strip().equals(count));
        }
    }

    private List<Long> waitsMs() throws IOException {
        return WAIT.matcher(release.kubectl("logs", "witness")).results().map(wait -> Long.valueOf(wait.group(1))).toList();
    }
}
