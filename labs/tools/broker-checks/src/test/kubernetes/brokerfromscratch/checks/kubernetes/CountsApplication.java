package brokerfromscratch.checks.kubernetes;

import static brokerfromscratch.checks.kubernetes.Release.TIMEOUT;
import static brokerfromscratch.checks.kubernetes.Release.awaitThat;

import java.io.IOException;
import java.nio.file.Files;
import java.util.List;
import java.util.regex.Pattern;

/** The Kafka Streams application of labs/take-it-to-work, beside the brokers of a release. */
record CountsApplication(Release release, String image, String javaOptions, boolean isNaive) {
    private static final int TASKS = 6;
    private static final Pattern CAUGHT_UP = Pattern.compile("RUNNING, active \\[(.+?)], standby .*, largest lag \\d{1,4}\\s*");

    /** Follows the steps of book/streams-in-production.adoc, but begins with one pod. */
    void install() throws IOException {
        release.kubectl("create", "secret", "generic", "kafka",
                "--from-literal=KAFKA_BOOTSTRAP_SERVERS=" + release.name() + ":9092");
        release.apply(manifest("topics"));
        release.kubectl("wait", "job/topics", "--for=condition=Complete", TIMEOUT);
        release.apply(manifest(isNaive ? "naive" : "counts").replace("replicas: 3", "replicas: 1"));
    }

    void startWitness(int containers) throws IOException {
        release.apply(manifest("witness").replace("1000000", String.valueOf(containers)));
        release.kubectl("wait", "pod/witness", "--for=condition=Ready", TIMEOUT);
    }

    private String manifest(String name) throws IOException {
        return Files.readString(Tool.ROOT.resolve("labs/take-it-to-work/kubernetes/" + name + ".yaml"))
                .replace("shipping:1", image).replace("-Xmx", javaOptions + " -Xmx");
    }

    String workload() {
        return isNaive ? "deployment/counts" : "statefulset/counts";
    }

    List<String> pods() throws IOException {
        return release.kubectl("get", "pods", "--selector=app=counts", "--output=name").lines()
                .map(line -> line.substring("pod/".length())).toList();
    }

    /** Returns the body of a pod's response, or the error. */
    String get(String pod, String path) {
        try {
            return release.kubectl("get", "--raw",
                    "/api/v1/namespaces/" + release.name() + "/pods/" + pod + ":8080/proxy" + path);
        } catch (IOException e) {
            return e.getMessage();
        }
    }

    /** Returns the last pod that has tasks, because the failure of an idle one would show nothing. */
    String busyPod() throws IOException {
        return pods().stream().filter(pod -> activeTasks(pod) > 0).reduce((first, second) -> second).orElseThrow();
    }

    /** Waits until all tasks run. They must be spread evenly, except in the naive Deployment, where that takes 20 minutes. */
    void awaitTasks(int replicas) throws IOException {
        release.kubectl("rollout", "status", workload(), TIMEOUT);
        awaitThat("all tasks run on " + replicas + " pods", () -> {
            var tasks = pods().stream().map(this::activeTasks).toList();
            return tasks.size() == replicas && tasks.stream().mapToInt(Integer::intValue).sum() == TASKS
                    && (isNaive || tasks.stream().allMatch(count -> count == TASKS / replicas));
        });
    }

    private int activeTasks(String pod) {
        var tasks = CAUGHT_UP.matcher(get(pod, "/tasks"));
        return tasks.matches() ? tasks.group(1).split(",").length : 0;
    }
}
