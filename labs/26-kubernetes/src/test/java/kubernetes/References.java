package kubernetes;

import static kubernetes.FieldValues.require;

import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;

/** Finds objects that do not reach the brokers' pods. A name or a selector finds only what is in the same namespace. */
record References(Manifest manifest) {
    /** The kind of object to which a field of a pod refers. */
    private static final Map<String, String> KINDS = Map.of("configMapRef", "ConfigMap", "configMapKeyRef", "ConfigMap",
        "configMap", "ConfigMap", "secretRef", "Secret", "secretKeyRef", "Secret", "secret", "Secret",
        "serviceAccountName", "ServiceAccount");

    void requireService() {
        var service = manifest.service();
        requireBesidePods(service, "A service names only the pods of its own namespace.");
        var selector = service.get("spec", "selector");
        require(!selector.entries().isEmpty() && hasLabels(selector), selector.isMissing() ? service : selector,
            "the selector of the service does not match the labels of the pods, so it names none of them.");
    }

    void requireBudget() {
        var budget = manifest.budget();
        if (!budget.isMissing()) {
            requireBesidePods(budget, "A budget protects only the pods of its own namespace.");
            var selector = budget.get("spec", "selector");
            require(selects(selector), selector.isMissing() ? budget : selector,
                "the selector of the budget does not match the labels of the pods, so it protects none of them.");
        }
    }

    /** Requires the config maps that a pod needs to start. A secret or an account may come from another file. */
    void requireOfPod() {
        requireBelow(manifest.statefulSet().get("template", "spec"));
    }

    private void requireBelow(Value value) {
        for (var entry : value.entries()) {
            if (KINDS.containsKey(entry.key())) {
                requireTarget(KINDS.get(entry.key()), entry.value());
            }
            requireBelow(entry.value());
        }
        value.items().forEach(this::requireBelow);
    }

    private void requireTarget(String kind, Value reference) {
        var name = Stream.of(reference.get("name"), reference.get("secretName"), reference).map(Value::text)
            .filter(Objects::nonNull).findFirst().orElse("");
        var target = manifest.object(kind, name);
        if (target.isMissing()) {
            require(!kind.equals("ConfigMap") || reference.get("optional").isTrue(), reference,
                "this file has no ConfigMap with the name " + name + ", so no pod starts.");
        } else {
            requireBesidePods(target, "A pod can use only a " + kind + " of its own namespace.");
        }
    }

    private void requireBesidePods(Value object, String why) {
        var namespace = object.get("metadata", "namespace");
        require(manifest.isBesidePods(object), namespace.isMissing() ? object.get("metadata") : namespace,
            "the %s is in the namespace %s, but the pods are in the namespace %s.\n"
                .formatted(object.get("kind").text(), manifest.namespaceOf(object), manifest.namespace())
                + why + " Write the same metadata.namespace in all objects, or in none.");
    }

    /** An empty selector matches all pods, and a missing one none. */
    private boolean selects(Value selector) {
        return !selector.isMissing() && hasLabels(selector.get("matchLabels"))
            && selector.get("matchExpressions").items().stream().allMatch(this::holds);
    }

    private boolean hasLabels(Value labels) {
        return labels.entries().stream()
            .allMatch(label -> Objects.equals(manifest.label(label.key()).text(), label.value().text()));
    }

    private boolean holds(Value expression) {
        var label = manifest.label(expression.get("key").text());
        var values = expression.get("values").items().stream().map(Value::text).toList();
        return switch (String.valueOf(expression.get("operator").text())) {
            case "In" -> values.contains(label.text());
            case "NotIn" -> !values.contains(label.text());
            case "Exists" -> !label.isMissing();
            case "DoesNotExist" -> label.isMissing();
            default -> false;
        };
    }
}
