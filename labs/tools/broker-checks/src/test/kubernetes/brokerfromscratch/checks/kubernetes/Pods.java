package brokerfromscratch.checks.kubernetes;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.ObjectMapper;
import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.ContainerPortBuilder;
import io.fabric8.kubernetes.api.model.EnvVar;
import io.fabric8.kubernetes.api.model.EnvVarBuilder;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodBuilder;
import io.fabric8.kubernetes.api.model.Probe;
import io.fabric8.kubernetes.api.model.Volume;
import io.fabric8.kubernetes.api.model.VolumeBuilder;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import java.io.IOException;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Runs the pods of the chart's StatefulSet with podman, because podman knows pods but no StatefulSet. This class does the work of
 * three parts of Kubernetes:
 *
 * <pre>
 *   StatefulSet controller   gives each pod its name, its index and its volume
 *   DNS                      knows each pod by the name that the headless service gives it
 *   NodePort services        lead from a port of this machine to port 9094 of one pod
 * </pre>
 */
final class Pods implements AutoCloseable {
    static final String NAMESPACE = "default";
    private static final String INDEX = "apps.kubernetes.io/pod-index";
    private static final Pattern REFERENCE = Pattern.compile("\\$\\((\\w+)\\)");
    private static final int OUTSIDE_PORT = 9094;
    private static final Duration PATIENCE = Duration.ofSeconds(60);

    private final Tool podman;
    private final int firstNodePort;
    private final String network;
    private StatefulSet set;
    private ConfigMap config;
    private Map<String, String> secret = Map.of();

    Pods(Tool podman, Chart chart, int firstNodePort) throws IOException {
        this.podman = podman;
        this.set = chart.the(StatefulSet.class);
        this.config = chart.the(ConfigMap.class);
        this.firstNodePort = firstNodePort;
        this.network = set.getMetadata().getName();
        close();                                                  // a run that was killed may have left its pods
        podman.call("network", "create", network);
    }

    /** Pods that start from now on are made from this chart, and read these keys of its secret. */
    void upgrade(Chart chart, Map<String, String> keys) {
        set = chart.the(StatefulSet.class);
        config = chart.the(ConfigMap.class);
        secret = keys;
    }

    List<Integer> all() {
        return IntStream.range(0, set.getSpec().getReplicas()).boxed().toList();
    }

    /** Returns the addresses for clients outside of the cluster. */
    String bootstrapServers() {
        return all().stream().map(index -> "127.0.0.1:" + (firstNodePort + index)).collect(Collectors.joining(","));
    }

    /** Returns the address of a pod in the network of the pods. */
    String address(int index) throws IOException {
        return podman.call("inspect", "--format", "{{range .NetworkSettings.Networks}}{{.IPAddress}}{{end}}", container(index))
                .strip();
    }

    /** Creates a pod and starts it. It has the data of its predecessor, but usually another address. */
    void start(int index) throws IOException {
        var service = set.getSpec().getServiceName();
        var json = new ObjectMapper();
        podman.callWith(json.writeValueAsString(config) + "\n---\n" + json.writeValueAsString(pod(index)), "kube", "play",
                "--network", "%s:alias=%s.%s,alias=%2$s.%3$s.%s.svc".formatted(network, name(index), service, NAMESPACE), "-");
    }

    /** Deletes a pod as Kubernetes does: SIGTERM, and SIGKILL only after the grace period. */
    void stop(int index) throws IOException {
        var gracePeriod = set.getSpec().getTemplate().getSpec().getTerminationGracePeriodSeconds();
        podman.call("stop", "--time", String.valueOf(gracePeriod), container(index));
        assertThat(log(index)).as("the broker's log").contains("stopped; the longest turn");
        podman.call("pod", "rm", "--force", name(index));
    }

    /** Ends a pod without a warning, as when its machine fails. */
    void kill(int index) throws IOException {
        signal(index, "KILL");
        podman.call("pod", "rm", "--force", name(index));
    }

    void signal(int index, String signal) throws IOException {
        podman.call("kill", "--signal", signal, container(index));
    }

    void awaitReady(int index) {
        await().atMost(PATIENCE).pollInterval(Duration.ofMillis(200)).untilAsserted(() ->
                assertThat(probe(index, broker().getReadinessProbe())).as(() -> log(index)).isZero());
    }

    /** Runs the command of a probe in the container. Returns its exit code; everything but 0 is a failure. */
    int probe(int index, Probe probe) throws IOException {
        var command = Stream.concat(Stream.of("exec", container(index)), probe.getExec().getCommand().stream());
        return podman.run("", command.toArray(String[]::new)).exitCode();
    }

    Container broker() {
        return set.getSpec().getTemplate().getSpec().getContainers().get(0);
    }

    String log(int index) {
        try {
            return podman.run("", "logs", container(index)).output();
        } catch (IOException e) {
            return e.getMessage();
        }
    }

    private String name(int index) {
        return set.getMetadata().getName() + "-" + index;
    }

    private String container(int index) {
        return name(index) + "-" + broker().getName();
    }

    /** The pod as the StatefulSet controller and the kubelet would make it from the template. */
    private Pod pod(int index) {
        var template = set.getSpec().getTemplate();
        var labels = new TreeMap<>(template.getMetadata().getLabels());
        labels.put(INDEX, String.valueOf(index));
        return new PodBuilder()
                .withNewMetadata().withName(name(index)).withLabels(labels).endMetadata()
                .withSpec(template.getSpec())
                .editSpec()
                .withVolumes(volumes(index))
                .editFirstContainer()
                .withEnv(variables(index))
                // podman would publish every port of the list on this machine, and it runs no probes
                .withPorts(new ContainerPortBuilder().withContainerPort(OUTSIDE_PORT).withHostPort(firstNodePort + index)
                        .withHostIP("127.0.0.1").build())
                .withStartupProbe(null).withLivenessProbe(null).withReadinessProbe(null)
                .endContainer()
                .endSpec().build();
    }

    /** A claim of its own for each volume except the config map: podman lets all pods share an {@code emptyDir}. */
    private List<Volume> volumes(int index) {
        var spec = set.getSpec();
        var names = Stream.concat(spec.getVolumeClaimTemplates().stream().map(claim -> claim.getMetadata().getName()),
                spec.getTemplate().getSpec().getVolumes().stream().filter(each -> each.getEmptyDir() != null).map(Volume::getName));
        return Stream.concat(names.map(name -> new VolumeBuilder().withName(name)
                        .withNewPersistentVolumeClaim(name + "-" + name(index), false).build()),
                spec.getTemplate().getSpec().getVolumes().stream().filter(each -> each.getConfigMap() != null)).toList();
    }

    /** Replaces references to fields of the pod and to the secret, and {@code $(NAME)} by a variable above. */
    private List<EnvVar> variables(int index) {
        return environment(broker(), Map.of("metadata.name", name(index), "metadata.namespace", NAMESPACE,
                "status.hostIP", "127.0.0.1", "metadata.labels['" + INDEX + "']", String.valueOf(index)), secret)
                .entrySet().stream().map(each -> new EnvVarBuilder().withName(each.getKey()).withValue(each.getValue()).build())
                .toList();
    }

    static Map<String, String> environment(Container container, Map<String, String> fields, Map<String, String> secret) {
        var values = new LinkedHashMap<String, String>();
        for (var variable : container.getEnv()) {
            if (variable.getValue() == null && variable.getValueFrom().getSecretKeyRef() != null) {
                values.put(variable.getName(), secret.get(variable.getValueFrom().getSecretKeyRef().getKey()));
                continue;
            }
            var value = variable.getValue() != null ? variable.getValue()
                    : fields.get(variable.getValueFrom().getFieldRef().getFieldPath());
            values.put(variable.getName(), REFERENCE.matcher(value).replaceAll(match ->
                    Matcher.quoteReplacement(values.getOrDefault(match.group(1), match.group()))));
        }
        return values;
    }

    /** Removes everything that was created here, also the data. */
    @Override
    public void close() throws IOException {
        for (int index : all()) {
            podman.run("", "pod", "rm", "--force", name(index));
            for (var volume : volumes(index)) {
                if (volume.getPersistentVolumeClaim() != null) {
                    podman.run("", "volume", "rm", "--force", volume.getPersistentVolumeClaim().getClaimName());
                }
            }
        }
        podman.run("", "volume", "rm", "--force", config.getMetadata().getName());
        podman.run("", "network", "rm", "--force", network);
    }
}
