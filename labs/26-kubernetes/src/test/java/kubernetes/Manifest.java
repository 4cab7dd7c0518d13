package kubernetes;

import static minibroker.runtime.TodoError.todo;

import brokerfromscratch.testkit.check.UnreadableFile;
import java.io.IOException;
import java.io.StringReader;
import java.io.UncheckedIOException;
import java.net.URL;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Function;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import java.util.stream.StreamSupport;
import org.yaml.snakeyaml.Yaml;
import org.yaml.snakeyaml.error.MarkedYAMLException;
import org.yaml.snakeyaml.reader.ReaderException;

/**
 * The objects in {@code mini-broker.yaml}. Returns what Kubernetes would make of them for one pod. The pods are in the namespace
 * of their StatefulSet.
 */
final class Manifest {
    static final String FILE = "mini-broker.yaml";
    /** Names a system property with the path of another manifest. */
    static final String OTHER_FILE = "kubernetes.manifest";
    static final String IMAGE_VOLUME = "/var/lib/mini-broker/";
    private static final char NO_BREAK_SPACE = '\u00a0';
    private static final Pattern TODO = Pattern.compile("# TODO (Lab \\d+, step (\\d+).*)");
    /** What the learner writes, by words of its todo. */
    private static final Map<String, Function<Manifest, Value>> PLACES = Map.of(
        "the service that names", manifest -> manifest.statefulSet().get("serviceName"),
        "how they start", manifest -> manifest.statefulSet().get("podManagementPolicy"),
        "KAFKA_NODE_ID", manifest -> manifest.container().get("env").named("KAFKA_NODE_ID"),
        "volumeMounts", manifest -> manifest.container().get("volumeMounts"),
        "volumeClaimTemplates", manifest -> manifest.statefulSet().get("volumeClaimTemplates"),
        "KAFKA_ADVERTISED_LISTENERS", manifest -> manifest.container().get("env").named("KAFKA_ADVERTISED_LISTENERS"),
        "livenessProbe", manifest -> manifest.container().get("livenessProbe"),
        "readinessProbe", manifest -> manifest.container().get("readinessProbe"),
        "how many brokers", Manifest::limitOfBudget);
    private static final Pattern VARIABLE = Pattern.compile("\\$\\$|\\$\\(([\\w.-]+)\\)");
    private static final Pattern VOTER = Pattern.compile("(\\d{1,9})@([^:,]*)");
    private static final Pattern LABEL = Pattern.compile("metadata\\.(labels|annotations)\\['(.+)']");

    private final String text;
    private final List<Value> objects;
    private final String kubectlNamespace;              // of the objects that name none

    Manifest(String text) {
        this(text, "default");
    }

    private Manifest(String text, String kubectlNamespace) {
        if (text.isBlank()) {
            throw new UnreadableFile(FILE + " is empty. `./lab reset 26` restores it.");
        }
        this.text = text;
        this.kubectlNamespace = kubectlNamespace;
        this.objects = parse(text);
        FieldNames.require(objects);
        objects.forEach(object -> FieldValues.requireNamespace(object.get("metadata", "namespace")));
    }

    /** The same file after {@code kubectl apply --namespace}. */
    Manifest appliedIn(String namespace) {
        return new Manifest(text, namespace);
    }

    /** The learner's manifest. In the build of the project, it is the finished one, or the file that a property names. */
    static Manifest yours() {
        var other = System.getProperty(OTHER_FILE);
        if (all().size() == 1 && System.getProperty("lab.output") != null) {             // `lab check` sets it
            throw new UnreadableFile(FILE + " is missing, and the finished one would be checked. `./lab reset 26` restores it.");
        }
        return new Manifest(textOf(other == null ? all().get(0) : url(Path.of(other))));
    }

    private static URL url(Path file) {
        try {
            return file.toUri().toURL();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    static Manifest finished() {
        return new Manifest(textOf(all().get(all().size() - 1)));
    }

    /** The learner's manifest, or the finished one as long as this step is open. */
    static Manifest forStep(int step) {
        var yours = yours();
        return yours.isOpen(step) ? finished() : yours;
    }

    private static List<URL> all() {
        try {
            return Collections.list(Manifest.class.getClassLoader().getResources("kubernetes/" + FILE));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static String textOf(URL file) {
        try (var in = file.openStream()) {
            return new String(in.readAllBytes(), StandardCharsets.UTF_8);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static List<Value> parse(String text) {
        try {
            return StreamSupport.stream(new Yaml().composeAll(new StringReader(text)).spliterator(), false)
                .map(node -> new Value(Value.line(node), node)).toList();
        } catch (ReaderException e) {                  // in UTF-16, there is a zero beside each letter
            throw new UnreadableFile(("%s is not saved as UTF-8, or has a character that YAML does not allow (U+%04X). "
                + "Most editors show the encoding at the bottom of the window.").formatted(FILE, e.getCodePoint()));
        } catch (MarkedYAMLException e) {
            var space = text.indexOf(NO_BREAK_SPACE);
            if (space >= 0) {
                throw new UnreadableFile(("%s:%d: there is a no-break space, as in text from a web page. "
                    + "Type a normal space instead.").formatted(FILE, text.substring(0, space).lines().count()));
            }
            var mistake = YamlMistake.in(text, e);
            throw new UnreadableFile("%s:%d: %s".formatted(FILE, mistake.line(), mistake.words()));
        }
    }

    /** Fails with the text of the todo if one of these places is still open. */
    Manifest require(String... places) {
        for (var place : places) {
            TODO.matcher(text).results().filter(todo -> isOpen(todo.group(), place)).findFirst().ifPresent(todo -> {
                throw todo(todo.group(1));
            });
        }
        return this;
    }

    /** A place is open as long as its todo is there, and its value is missing. */
    private boolean isOpen(String todo, String place) {
        return todo.contains(place) && PLACES.get(place).apply(this).isMissing();
    }

    String text() {
        return text;
    }

    /** True if a todo of the step has an open place, or names none: `lab moment` adds such a todo to a step that is not green. */
    boolean isOpen(int step) {
        return TODO.matcher(text).results().filter(found -> found.group(2).equals("" + step)).map(MatchResult::group)
            .anyMatch(todo -> PLACES.keySet().stream().noneMatch(todo::contains)
                || PLACES.keySet().stream().anyMatch(place -> isOpen(todo, place)));
    }

    /** The first object of a kind, for example a StatefulSet. */
    Value object(String kind) {
        return objects.stream().filter(object -> kind.equals(object.get("kind").text())).findFirst().orElse(Value.MISSING);
    }

    /** The object of this kind and name in the pods' namespace, or else in another one. */
    Value object(String kind, String name) {
        return nearest(objects(kind).stream().filter(object -> Objects.equals(name, object.get("metadata", "name").text())));
    }

    private Value nearest(Stream<Value> candidates) {
        return candidates.min(Comparator.comparing(object -> !isBesidePods(object))).orElse(Value.MISSING);
    }

    String namespace() {
        return namespaceOf(object("StatefulSet"));
    }

    String namespaceOf(Value object) {
        var namespace = object.get("metadata", "namespace");
        return namespace.isText() && !namespace.isMissing() ? namespace.text() : kubectlNamespace;
    }

    boolean isBesidePods(Value object) {
        return namespaceOf(object).equals(namespace());
    }

    /** True if an object has a namespace of its own, which kubectl cannot change. */
    boolean namesNamespace() {
        return !objects("Namespace").isEmpty()
            || objects.stream().anyMatch(object -> !namespaceOf(object).equals(kubectlNamespace));
    }

    /** The service that {@code serviceName} names. If there is none, it is the one that it should name. */
    Value service() {
        var named = object("Service", statefulSet().get("serviceName").text());
        var headless = nearest(objects("Service").stream().filter(each -> "None".equals(each.get("spec", "clusterIP").text())));
        return Stream.of(named, headless).filter(service -> !service.isMissing()).findFirst().orElse(object("Service"));
    }

    Value budget() {
        return nearest(objects("PodDisruptionBudget").stream());
    }

    /** A label that all pods have. */
    Value label(String key) {
        return statefulSet().get("template", "metadata", "labels", key);
    }

    private List<Value> objects(String kind) {
        return objects.stream().filter(object -> kind.equals(object.get("kind").text())).toList();
    }

    Value statefulSet() {
        return object("StatefulSet").get("spec");
    }

    /** The broker's container. */
    Value container() {
        var containers = statefulSet().get("template", "spec", "containers");
        return Stream.concat(Stream.of(containers.named("broker")), containers.items().stream())
            .filter(container -> !container.isMissing()).findFirst().orElse(Value.MISSING);
    }

    /** How many pods may be stopped, or must run. */
    private Value limitOfBudget() {
        var budget = budget().get("spec");
        return budget.get("minAvailable").isMissing() ? budget.get("maxUnavailable") : budget.get("minAvailable");
    }

    /** {@code mini-broker-2}. */
    String podName(int pod) {
        return object("StatefulSet").get("metadata", "name").text() + "-" + pod;
    }

    static String podIp(int pod) {
        return "10.244.1." + (10 + pod);
    }

    /** The environment variables in one pod. A reference such as $(POD_NAME) finds only variables that are defined before it. */
    Map<String, String> environment(int pod) {
        var variables = new LinkedHashMap<String, String>();
        for (var source : container().get("envFrom").items()) {
            var prefix = Objects.toString(source.get("prefix").text(), "");
            dataOf(source.get("configMapRef")).entries()
                .forEach(entry -> variables.put(prefix + entry.key(), Objects.toString(entry.value().text(), "")));
        }
        for (var variable : container().get("env").items()) {
            variables.put(variable.get("name").text(), valueOf(variable, pod, variables));
        }
        return variables;
    }

    /** The hosts in KAFKA_CONTROLLER_QUORUM_VOTERS, by node id. */
    Map<Integer, String> voters() {
        var hosts = new LinkedHashMap<Integer, String>();
        VOTER.matcher(environment(0).getOrDefault("KAFKA_CONTROLLER_QUORUM_VOTERS", "")).results()
            .forEach(voter -> hosts.put(Integer.parseInt(voter.group(1)), voter.group(2)));
        return hosts;
    }

    /** A pod sees only the config maps of its namespace. */
    private Value dataOf(Value reference) {
        var map = object("ConfigMap", reference.get("name").text());
        return isBesidePods(map) ? map.get("data") : Value.MISSING;
    }

    private String valueOf(Value variable, int pod, Map<String, String> before) {
        var field = variable.get("valueFrom", "fieldRef", "fieldPath").text();
        if (field != null) {
            return fieldOf(pod, field);
        }
        var setting = variable.get("valueFrom", "configMapKeyRef");
        if (!setting.isMissing()) {
            return Objects.toString(dataOf(setting).get(setting.get("key").text()).text(), "");
        }
        var value = variable.get("value").text();
        return value == null ? "" : VARIABLE.matcher(value).replaceAll(reference -> Matcher.quoteReplacement(
            reference.group(1) == null ? "$" : before.getOrDefault(reference.group(1), reference.group())));
    }

    /** What the downward API finds at a {@code fieldPath}. */
    private String fieldOf(int pod, String path) {
        var label = LABEL.matcher(path);
        return switch (path) {
            case "metadata.name", "metadata.labels['statefulset.kubernetes.io/pod-name']" -> podName(pod);
            case "metadata.namespace" -> namespace();
            case "metadata.labels['apps.kubernetes.io/pod-index']" -> String.valueOf(pod);
            case "status.podIP" -> podIp(pod);
            default -> !label.matches() ? ""
                : Objects.toString(statefulSet().get("template", "metadata", label.group(1), label.group(2)).text(), "");
        };
    }

    /**
     * Where the container sees the disk to which the broker writes. A disk above {@link #IMAGE_VOLUME} would not help,
     * because the image declares a volume there, and that hides it.
     */
    Value dataMount() {
        var folder = dataFolder();
        var above = folder.startsWith(IMAGE_VOLUME) ? IMAGE_VOLUME : "/";
        return container().get("volumeMounts").items().stream()
            .filter(mount -> folder.startsWith(folderOf(mount)) && folderOf(mount).startsWith(above))
            .max(Comparator.comparing(Manifest::folderOf)).orElse(Value.MISSING);
    }

    /** The folder to which the broker writes, with a slash at its end. */
    String dataFolder() {
        return environment(0).getOrDefault("KAFKA_LOG_DIRS", IMAGE_VOLUME).replaceFirst("/?$", "/");
    }

    static String folderOf(Value mount) {
        return String.valueOf(mount.get("mountPath").text()).replaceFirst("/?$", "/");
    }

    /** True if the next pod of the same name gets the disk to which the broker writes. */
    boolean keepsData() {
        var disk = dataMount().get("name").text();
        return disk != null && statefulSet().get("volumeClaimTemplates").items().stream()
            .anyMatch(claim -> disk.equals(claim.get("metadata", "name").text()));
    }
}
