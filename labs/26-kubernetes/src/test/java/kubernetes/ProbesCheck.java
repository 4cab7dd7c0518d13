package kubernetes;

import static brokerfromscratch.testkit.check.Expect.expect;
import static brokerfromscratch.testkit.check.Expect.judging;

import brokerfromscratch.testkit.check.Must;
import brokerfromscratch.testkit.check.Step;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Step(3)
@DisplayName("Step 3: Restart only what is broken")
class ProbesCheck {
    private static final int START_SECONDS = 20;          // on a busy machine; the defaults of Kubernetes are patient enough
    private static final Pattern COMMAND = Pattern.compile(
        "((env PROBE_READY=true )?java|(env (-i )?(PROBE_READY=true )?)?/opt/java/bin/java)"
            + " (-X\\S+ )*@(/opt/mini-broker/)?probe (--ready )?\\d+");
    private static final Pattern SHELL = Pattern.compile("(?s)\\[\"(?:/bin/)?(?:ba)?sh\", \"-c\", \"(?:exec )?(.*?)\\s*\"]");

    private final Manifest manifest = Manifest.yours();
    private final Probes probes = new Probes(manifest.container());

    @Test
    @DisplayName("Kubernetes accepts the probes, and can run them")
    @Must("hang")
    void valid() {
        manifest.require("livenessProbe");
        judging("patient", () -> requireCommand("startupProbe"));
        requireCommand("livenessProbe");
        judging("ready", () -> requireCommand("readinessProbe"));
    }

    @Test
    @Tag("long")
    @DisplayName("a broker that checks its log, or waits for the others, is not killed")
    @Must("patient")
    void patient() {
        manifest.require("livenessProbe");
        expect("restarts of a broker in its first %d seconds".formatted(START_SECONDS),
            probes.killsWithin(START_SECONDS, port -> false)).toBe(0,
            "Its ports are closed until java has started. The startupProbe, or without one the livenessProbe, kills after "
                + "periodSeconds x failureThreshold.");
        try (var pods = Pods.of(Manifest.finished(), Manifest.finished(), Map.of())) {
            pods.begin(0);
            pods.await(0, 9093);
            var killer = probes.killer(port -> pods.answers(0, port));
            expect("mini-broker-0 without the others", killer.isMissing() ? "never killed"
                    : "killed after " + Probes.patienceSeconds(killer) + " s, by the probe in line " + killer.line())
                .ifSo(probes.port(killer) == 9092, "this probe asks port 9092. That opens when the log is checked and a second "
                    + "broker is there, which can take any time.")
                .ifSo(probes.asksForReadiness(killer), "with --ready or PROBE_READY=true, this probe also fails while the broker "
                    + "waits for the others. That question belongs in the readinessProbe.")
                .toBe("never killed", "It is healthy, and only its port 9093 is open. If it is killed, it begins again.");
        }
    }

    @Test
    @DisplayName("a broker is ready when clients can use it, and not before")
    @Must("ready")
    void ready() {
        manifest.require("readinessProbe");
        try (var pods = Pods.of(Manifest.finished(), Manifest.finished(), Map.of())) {
            pods.begin(0);
            pods.await(0, 9093);
            expect("mini-broker-0 is ready without the others", probes.isReady(port -> pods.answers(0, port)))
                .ifSo(manifest.container().get("readinessProbe").isMissing(),
                    "there is no readinessProbe, so a pod is ready as soon as its process runs.")
                .toBe(false, "Its port 9093 is open, but 9092 is still closed. If it were ready, Kubernetes would restart the "
                    + "next broker now, and then two of three are missing.");
            pods.startAll();
            expect("mini-broker-0 is ready together with the others", probes.isReady(port -> pods.answers(0, port)))
                .toBe(true, "All three brokers run. Each answers on its ports 9092 and 9093, and on no others, so a "
                    + "readinessProbe that asks another port never passes.");
        }
        var seconds = Probes.secondsToNoticeReady(manifest.container().get("readinessProbe"));
        expect("seconds until a broker that clients can use is ready", seconds).toSatisfy(seconds <= 300, "at most 300",
            "This is initialDelaySeconds, plus successThreshold times periodSeconds. A rolling restart waits for each pod.");
    }

    @Test
    @DisplayName("a broker that hangs is killed within five minutes")
    @Must("hang")
    void hangs() {
        manifest.require("livenessProbe");
        var liveness = manifest.container().get("livenessProbe");
        expect("a livenessProbe", liveness.isMissing() ? "missing" : "there").toBe("there",
            "A process that hangs does not end by itself, so somebody has to notice it.");
        expect("the livenessProbe runs java @probe", !liveness.get("exec").isMissing()).toBe(true,
            "The operating system accepts connections for a program that hangs. So an open port is not enough: the probe must wait "
                + "for an answer.");
        var seconds = Probes.secondsToNoticeHang(liveness);
        expect("seconds until a broker is killed that does not answer", seconds).toSatisfy(seconds <= 300, "at most 300",
            "This is initialDelaySeconds, plus failureThreshold times the larger one of periodSeconds and timeoutSeconds.");
    }

    @Test
    @DisplayName("Kubernetes may stop one broker at a time")
    @Must("budget")
    void budget() {
        manifest.require("how many brokers");
        new References(manifest).requireBudget();
        FieldValues.requireOneLimit(manifest.budget().get("spec"));
        expect("brokers that may be stopped at the same time", Probes.mostStopped(manifest)).toBe("1",
            "Two of three brokers are a majority, so a second one must not stop. And with 0, nobody can empty a machine for "
                + "maintenance. Kubernetes rounds a percentage up.");
        var perUpdate = manifest.statefulSet().get("updateStrategy", "rollingUpdate", "maxUnavailable");
        FieldValues.require(Probes.pods(perUpdate) <= 1, perUpdate,
            "an update would stop several brokers at the same time. The budget limits only evictions.");
    }

    private void requireCommand(String name) {
        FieldValues.requireProbe(manifest.container(), name);
        var probe = manifest.container().get(name);
        FieldValues.require(probe.get("httpGet").isMissing(), probe.get("httpGet"),
            "the " + name + " uses httpGet. The ports of a broker use Kafka's protocol, and not HTTP.");
        var command = probe.get("exec", "command");
        FieldValues.require(probe.get("exec").isMissing() || COMMAND.matcher(commandLine(probe)).matches(),
            command.isMissing() ? probe : command, "the command of the " + name + " is " + Probes.command(probe) + ".\n"
                + "It must be a list of three strings: [\"java\", \"@probe\", \"PORT\"]. The first is the program, and the "
                + "others are its arguments.");
    }

    /** The program and its arguments, separated by blanks. Without a shell, a number or a string with a blank is no argument. */
    private static String commandLine(Value probe) {
        var shell = SHELL.matcher(Probes.command(probe));
        return shell.matches() ? shell.group(1).replaceAll("[\"']", "") : probe.get("exec", "command").items().stream()
            .map(word -> word.isText() && !word.text().contains(" ") ? word.text() : "?").collect(Collectors.joining(" "));
    }

    @Test
    @DisplayName("a healthy broker is not killed because java starts slowly")
    @Must("patient")
    void timeToLive() {
        manifest.require("livenessProbe");
        requireTime("startupProbe", "a healthy broker is killed.");
        requireTime("livenessProbe", "a healthy broker is killed.");
    }

    @Test
    @DisplayName("a broker stays ready although java starts slowly")
    @Must("ready")
    void timeToBeReady() {
        manifest.require("readinessProbe");
        requireTime("readinessProbe", "the next broker is never restarted.");
    }

    private void requireTime(String name, String consequence) {
        var probe = manifest.container().get(name);
        expect("timeoutSeconds of the " + name, probe.get("timeoutSeconds").number(1)).toSatisfy(
            probe.get("exec").isMissing() || probe.get("timeoutSeconds").number(1) >= 5, "at least 5",
            "The default is one second. On a busy machine, java needs more to start, and " + consequence);
    }
}
