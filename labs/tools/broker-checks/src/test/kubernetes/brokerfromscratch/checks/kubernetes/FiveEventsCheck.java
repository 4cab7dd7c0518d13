package brokerfromscratch.checks.kubernetes;

import static brokerfromscratch.checks.kubernetes.Release.TIMEOUT;
import static brokerfromscratch.checks.kubernetes.Release.awaitThat;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeFalse;

import java.io.IOException;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.function.Executable;

/**
 * Runs the events of mini-broker/deploy/kind/README.md. labs/tools/LONG-TESTS.md has the command, to which you can add:
 *
 * <ul>
 *   <li>{@code -Ddrains} for two drains, which cordon two machines, but evict only the check's own pods;
 *   <li>{@code "-Dpower.off=docker pause MACHINE" "-Dpower.on=docker unpause MACHINE"} for a silent machine: one without power,
 *       or a frozen one, as here. The commands run without a shell, and {@code MACHINE} becomes its name;
 *   <li>{@code "-Dvalues=coordination=zookeeper"} for three ZooKeeper servers, with their rollout and the loss of their leader;
 *   <li>{@code "-Dold.chart=FOLDER" "-Dold.image=NAME"} for an upgrade from another release first;
 *   <li>{@code -Dimage=NAME} for another image than {@code mini-broker:latest};
 *   <li>more values, such as {@code "-Dvalues=outside.type=NodePort"}.
 * </ul>
 */
@Tag("kubernetes")
@DisplayName("On a real Kubernetes, the chart")
class FiveEventsCheck {
    private static final String CONTEXT = System.getProperty("context", "");
    private static final String IMAGE = System.getProperty("image", "mini-broker:latest");
    private static final String VALUES = System.getProperty("values", "replicas=3");
    private static final String OLD_CHART = System.getProperty("old.chart");
    private static final String OLD_IMAGE = System.getProperty("old.image");
    private static final String POWER_OFF = System.getProperty("power.off");
    private static final String POWER_ON = System.getProperty("power.on");
    private static final Pattern WAIT = Pattern.compile("waited ([\\d.]+) s");
    private static final Pattern BEHIND = Pattern.compile("was ([\\d.]+) s behind");

    private Release release;

    @BeforeEach
    void createNamespace() throws IOException {
        assumeFalse(CONTEXT.isBlank(), "not checked: name a Kubernetes context with -Dcontext=NAME");
        assertThat(POWER_ON == null).as("give both power.off and power.on, or neither").isEqualTo(POWER_OFF == null);
        assertThat(OLD_IMAGE == null).as("give both old.chart and old.image, or neither").isEqualTo(OLD_CHART == null);
        release = Release.inNewNamespace(CONTEXT);
    }

    @AfterEach
    @Timeout(600)
    void deleteNamespace() throws IOException {
        if (release != null) {
            try (var ending = release) {
                System.out.print(ending.kubectl("get", "pods", "--output=wide"));
            }
        }
    }

    @Test
    @Timeout(3_600)
    @DisplayName("loses and doubles no record when pods, machines and volumes fail")
    void events() throws Throwable {
        install(OLD_CHART == null ? Chart.PATH : OLD_CHART, OLD_CHART == null ? IMAGE : OLD_IMAGE);
        release.awaitBrokers();
        release.startWitness(IMAGE);
        awaitThat("the witness writes", () -> release.kubectl("logs", "witness").contains("writing"));
        event("an upgrade", OLD_CHART != null, () -> install(Chart.PATH, IMAGE));
        release.helm("test", release.name());

        event("a deleted pod", true, () -> release.kubectl("delete", "pod", release.name() + "-0", TIMEOUT));
        event("the next pod, as soon as that one is ready", true,
                () -> release.kubectl("delete", "pod", release.name() + "-1", TIMEOUT));
        event("a rollout", true, () -> release.kubectl("rollout", "restart", "statefulset/" + release.name()));
        event("a machine without power", POWER_OFF != null, () -> cutPower(machines(1).get(0)));
        if (!release.zooKeepers().isEmpty()) {
            eventsOfZooKeeper();
        }
        event("two drains at once", Boolean.getBoolean("drains"), this::drainTwo);
        event("a lost volume", true, this::loseVolume);

        release.kubectl("exec", "witness", "--", "rm", "/tmp/writing");
        var log = release.kubectl("logs", "witness", "--follow");
        System.out.print(log);
        assertThat(log).containsPattern(" [1-9]\\d* acknowledged, 0 failed, 0 lost, 0 doubled").contains("the group missed 0,");
    }

    private void eventsOfZooKeeper() throws Throwable {
        event("ZooKeeper's leader is deleted with its volume", true, () -> deleteWithVolume(release.zooKeeperLeader()));
        event("the machine of ZooKeeper's leader has no power", POWER_OFF != null,
                () -> cutPower(release.field(release.zooKeeperLeader(), ".spec.nodeName")));
        event("a rollout of ZooKeeper", true, () -> release.kubectl("rollout", "restart", release.zooKeeperSet()));
    }

    private void install(String chart, String image) throws IOException {
        release.helm("upgrade", "--install", release.name(), chart, "--set", "minReadySeconds=0,image=" + image, "--set", VALUES);
    }

    private void event(String name, boolean isWanted, Executable action) throws Throwable {
        if (!isWanted) {
            System.out.println(name + ": not asked for");
            return;
        }
        var known = release.kubectl("logs", "witness").length();
        var began = System.nanoTime();
        action.execute();
        release.awaitBrokers();
        var seconds = TimeUnit.NANOSECONDS.toSeconds(System.nanoTime() - began);
        awaitThat("no record is waiting", () -> !release.kubectl("logs", "witness", "--tail=1").contains("waiting"));
        var news = release.kubectl("logs", "witness").substring(known);
        System.out.printf("%s: longest wait %s s, of the group %s s; all ready after %d s, on %s%n", name,
                longest(WAIT, news).orElse("under 0.2"), longest(BEHIND, news).orElse("under 1"), seconds,
                release.ofBrokers(".spec.nodeName"));
    }

    private static Optional<String> longest(Pattern seconds, String log) {
        return seconds.matcher(log).results().map(wait -> Double.valueOf(wait.group(1)))
                .max(Double::compare).map(String::valueOf);
    }

    /** The power returns when Kubernetes has noticed the failure. */
    private void cutPower(String machine) throws IOException {
        assertThat(machine).as("a machine without the witness").isNotEqualTo(release.field("witness", ".spec.nodeName"));
        try {
            run(POWER_OFF, machine);
            awaitThat(machine + " is unreachable", () -> release.kubectl("get", "node", machine).contains("NotReady"));
            awaitThat("its pods are not ready", () -> !release.isReady());
        } finally {
            run(POWER_ON, machine);
        }
    }

    private static void run(String command, String machine) throws IOException {
        var words = command.replace("MACHINE", machine).strip().split(" +");
        new Tool(words[0]).call(Arrays.copyOfRange(words, 1, words.length));
    }

    private void drainTwo() throws Exception {
        var threads = Executors.newCachedThreadPool();
        try {
            var drains = machines(2).stream().map(machine -> threads.submit(() -> drain(machine))).toList();
            awaitThat("both drains have ended", () -> {
                assertMajority();
                return drains.stream().allMatch(Future::isDone);
            });
            for (var drain : drains) {
                drain.get();
            }
        } finally {
            threads.shutdown();
            threads.awaitTermination(10, TimeUnit.MINUTES);          // so that no machine stays cordoned
        }
    }

    /** While ZooKeeper elects a leader, none of its servers or brokers is ready, so there we count those that have started. */
    private void assertMajority() throws IOException {
        if (release.zooKeepers().isEmpty()) {
            assertThat(release.readyBrokers()).as("ready brokers during two drains").isGreaterThanOrEqualTo(2);
        } else {
            var started = ".status.containerStatuses[?(@.started==true)].name";
            assertThat(release.ofBrokers(started)).hasSizeGreaterThanOrEqualTo(2);
            assertThat(release.ofZooKeepers(started)).hasSizeGreaterThanOrEqualTo(2);
        }
    }

    /** The machine returns when the scheduler has seen the new pod, because its volume may allow no other machine. */
    private Void drain(String machine) throws IOException {
        assertThat(release.kubectl("get", "node", machine)).as("cordoned by somebody else").doesNotContain("SchedulingDisabled");
        try {
            release.kubectl("drain", machine, "--ignore-daemonsets", "--delete-emptydir-data", TIMEOUT,
                    "--pod-selector", release.selectorOfAll());
            awaitThat("the scheduler has seen the new pod",
                    () -> release.ofBrokers(".status.conditions[?(@.type=='PodScheduled')].type").size() == 3);
            return null;
        } finally {
            release.kubectl("uncordon", machine);
        }
    }

    private void loseVolume() throws IOException {
        var others = release.ofBrokers(".status.containerStatuses[0].containerID").subList(0, 2);
        deleteWithVolume(release.name() + "-2");
        release.awaitBrokers();
        assertThat(release.ofBrokers(".status.containerStatuses[0].containerID")).as("no other restart").containsAll(others);
    }

    private void deleteWithVolume(String pod) throws IOException {
        release.kubectl("delete", "pvc/data-" + pod, "pod/" + pod, TIMEOUT);
    }

    /** Returns machines with a broker, and without the witness: the last ones, because broker 0 leads nothing after a rollout. */
    private List<String> machines(int count) throws IOException {
        var spared = release.field("witness", ".spec.nodeName");
        var machines = release.ofBrokers(".spec.nodeName").stream().distinct().filter(each -> !each.equals(spared)).toList();
        assertThat(machines).as("machines with a broker, and without the witness").hasSizeGreaterThanOrEqualTo(count);
        return machines.subList(machines.size() - count, machines.size());
    }
}
