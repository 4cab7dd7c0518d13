package brokerfromscratch.checks.kubernetes;

import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.file.Files;
import java.time.Duration;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.Callable;
import java.util.stream.Stream;

/**
 * The chart on a real Kubernetes, in a new namespace. Each command names the context and that namespace.
 *
 * @param name of the namespace, the release and its StatefulSet
 */
record Release(String context, String name) implements AutoCloseable {
    static final String TIMEOUT = "--timeout=5m";
    private static final String ZOOKEEPER = "-zookeeper";

    static Release inNewNamespace(String context) throws IOException {
        var release = new Release(context, "mini-broker-check-" + UUID.randomUUID().toString().substring(0, 8));
        release.kubectl("create", "namespace", release.name);
        return release;
    }

    String kubectl(String... words) throws IOException {
        return new Tool("kubectl").call(with("--context", words));
    }

    String helm(String... words) throws IOException {
        return new Tool("helm").call(with("--kube-context", words));
    }

    private String[] with(String contextOption, String... words) {
        return Stream.concat(Stream.of(contextOption, context, "--namespace", name), Stream.of(words)).toArray(String[]::new);
    }

    void apply(String manifest) throws IOException {
        new Tool("kubectl").callWith(manifest, with("--context", "apply", "--filename", "-"));
    }

    /** Starts the client pod that readers use, too. */
    void startWitness(String image) throws IOException {
        var pod = Files.readString(Tool.ROOT.resolve("mini-broker/deploy/kind/witness.yaml"))
                .replace("mini-broker:9092", name + ":9092").replace("mini-broker:latest", image);
        apply(pod);
        kubectl("wait", "pod/witness", "--for=condition=Ready", TIMEOUT);
    }

    /** Matches brokers and ZooKeeper, but no pod of another namespace, which matters because a drain looks at all of them. */
    String selectorOfAll() {
        return "app.kubernetes.io/instance in (" + name + "," + name + ZOOKEEPER + ")";
    }

    /** Returns a field of a pod, or an empty text. */
    String field(String pod, String path) throws IOException {
        return kubectl("get", "pod", pod, "--ignore-not-found", "--output=jsonpath={" + path + "}");
    }

    /** Returns a field of each broker's pod that has it. */
    List<String> ofBrokers(String path) throws IOException {
        return ofPods(name, path);
    }

    List<String> ofZooKeepers(String path) throws IOException {
        return ofPods(name + ZOOKEEPER, path);
    }

    private List<String> ofPods(String set, String path) throws IOException {
        var fields = kubectl("get", "pods", "--selector=app.kubernetes.io/instance=" + set,
                "--output=jsonpath={.items[*]" + path + "}");
        return fields.isEmpty() ? List.of() : List.of(fields.split(" "));
    }

    String zooKeeperSet() {
        return "statefulset/" + name + ZOOKEEPER;
    }

    /** Returns the pods of the chart's own ZooKeeper, if it has one. */
    List<String> zooKeepers() throws IOException {
        return ofZooKeepers(".metadata.name");
    }

    String zooKeeperLeader() throws IOException {
        for (var pod : zooKeepers()) {
            if (kubectl("exec", pod, "--", "sh", "-c", "echo srvr | nc -w 5 127.0.0.1 2181").contains("Mode: leader")) {
                return pod;
            }
        }
        throw new AssertionError("ZooKeeper has no leader");
    }

    private long ready(String set) throws IOException {
        return ofPods(set, ".status.conditions[?(@.type=='Ready')].status").stream().filter("True"::equals).count();
    }

    long readyBrokers() throws IOException {
        return ready(name);
    }

    boolean isReady() throws IOException {
        return readyBrokers() == 3 && (zooKeepers().isEmpty() || ready(name + ZOOKEEPER) == 3);
    }

    void awaitBrokers() throws IOException {
        if (!zooKeepers().isEmpty()) {
            kubectl("rollout", "status", zooKeeperSet(), TIMEOUT);
        }
        kubectl("rollout", "status", "statefulset/" + name, TIMEOUT);
        awaitThat("all pods are ready", this::isReady);
    }

    static void awaitThat(String what, Callable<Boolean> condition) {
        await(what).atMost(Duration.ofMinutes(5)).pollInterval(Duration.ofSeconds(1)).until(condition);
    }

    @Override
    public void close() throws IOException {
        try {
            helm("uninstall", name, "--ignore-not-found");          // the role of rackLabel is in no namespace
        } finally {
            kubectl("delete", "namespace", name, TIMEOUT);
        }
    }
}
