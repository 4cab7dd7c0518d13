package kubernetes;

import brokerfromscratch.testkit.check.UnreadableFile;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** Finds mistyped kinds, and fields with a wrong name or in a wrong place. Kubernetes reports them, too, but only when a manifest is applied. */
final class FieldNames {
    private static final List<String> KINDS = List.of("Service", "ConfigMap", "StatefulSet", "PodDisruptionBudget");
    private static final String CONTAINER = "spec.template.spec.containers";
    /** Below these fields, a key is free text, or means something else. */
    private static final List<String> NOT_CHECKED = List.of("annotations", "data", "namespaces", "downwardAPI", "dataSourceRef",
        "updateStrategy");
    /** A label can be called env or namespace. But a maxUnavailable among the labels is indented too far. */
    private static final String LABEL = "(?i:.*(labels|selector))\\.[a-z]+";
    private static final String PROBE = "a probe";
    private static final Map<String, String> PLACES = places(Map.of(
        "metadata", "namespace",
        "spec", "serviceName podManagementPolicy volumeClaimTemplates maxUnavailable minAvailable",
        CONTAINER, "env volumeMounts startupProbe livenessProbe readinessProbe",
        CONTAINER + ".volumeMounts", "mountPath",
        CONTAINER + ".env", "valueFrom",
        CONTAINER + ".env.valueFrom", "fieldRef",
        CONTAINER + ".env.valueFrom.fieldRef", "fieldPath",
        PROBE, "initialDelaySeconds periodSeconds timeoutSeconds failureThreshold tcpSocket"));

    private FieldNames() {}

    private static Map<String, String> places(Map<String, String> fieldsByPlace) {
        var places = new TreeMap<String, String>();
        fieldsByPlace.forEach((place, fields) -> List.of(fields.split(" ")).forEach(field -> places.put(field, place)));
        return places;
    }

    static void require(List<Value> objects) {
        objects.forEach(object -> requireKind(object.get("kind")));
        objects.stream().filter(object -> KINDS.contains(String.valueOf(object.get("kind").text())))
            .forEach(object -> require(object, ""));
    }

    private static void requireKind(Value kind) {
        var name = String.valueOf(kind.text());
        KINDS.stream().filter(known -> !known.equals(name) && (known.equalsIgnoreCase(name) || areSimilar(known, name))).findFirst()
            .ifPresent(known -> {
                throw wrong(kind, "Kubernetes does not know the kind %s. Is it %s?".formatted(name, known));
            });
    }

    private static void require(Value value, String path) {
        for (var entry : value.entries()) {
            var key = entry.key();
            if (NOT_CHECKED.contains(key) || (path + "." + key).matches(LABEL)) {
                continue;
            }
            var place = path.endsWith("Probe") ? PROBE
                : path.endsWith(".metadata") ? "metadata" : path.replace("initContainers", "containers");
            var right = PLACES.get(key);
            if (right != null && !right.equals(place)) {
                throw wrong(entry.value(), "%s belongs to %s, but it is in %s. Is the indentation right?".formatted(key, right,
                    path.isEmpty() ? "the object itself" : path));
            }
            if (right == null) {
                PLACES.keySet().stream().filter(known -> known.equalsIgnoreCase(key) || areSimilar(known, key)).findFirst()
                    .ifPresent(known -> {
                        throw wrong(entry.value(), "Kubernetes does not know the field %s. Is it %s?".formatted(key, known));
                    });
            }
            require(entry.value(), path.isEmpty() ? key : path + "." + key);
        }
        value.items().forEach(item -> require(item, path));
    }

    /** True if one letter is missing or too much at the end or inside, as in volumeMount and volumeMounts. */
    private static boolean areSimilar(String known, String key) {
        var longer = known.length() > key.length() ? known : key;
        var shorter = longer.equals(known) ? key : known;
        if (longer.length() != shorter.length() + 1 || shorter.length() < 6) {
            return false;
        }
        for (int i = 0; i < longer.length(); i++) {
            if ((longer.substring(0, i) + longer.substring(i + 1)).equals(shorter)) {
                return true;
            }
        }
        return false;
    }

    /** Returns a failure of the whole file, which belongs to no step. */
    static UnreadableFile wrong(Value at, String message) {
        return new UnreadableFile(at.withPlace(message));
    }
}
