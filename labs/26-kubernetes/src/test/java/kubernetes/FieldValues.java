package kubernetes;

import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Finds values for which the API server rejects a manifest. Each check asks only about the places of its step. */
final class FieldValues {
    private static final List<String> NUMBERS = List.of("initialDelaySeconds", "periodSeconds", "timeoutSeconds",
        "failureThreshold", "successThreshold", "terminationGracePeriodSeconds");
    private static final List<String> ACTIONS = List.of("exec", "tcpSocket", "httpGet", "grpc");
    private static final Set<String> ACCESS_MODES = Set.of("ReadWriteOnce", "ReadWriteOncePod", "ReadWriteMany", "ReadOnlyMany");
    private static final String NAME = "[a-z0-9]([-a-z0-9]*[a-z0-9])?";
    private static final Pattern QUANTITY = Pattern.compile("(\\d+(?:\\.\\d+)?(?:[eE]\\d+)?)(?:([KMGTP])i|([kMGTP]))?");

    private FieldValues() {}

    static void requireProbe(Value container, String name) {
        var probe = container.get(name);
        var seen = new HashSet<String>();
        for (var entry : probe.entries()) {
            var key = entry.key();
            var value = entry.value();
            require(NUMBERS.contains(key) || ACTIONS.contains(key), value, "a probe has no field " + key + ".");
            require(seen.add(key), value, key + " is there twice.");
            require(!NUMBERS.contains(key) || !value.isText() && value.number(-1) >= 0, value,
                key + " must be a whole number, without quotes and without a unit.");
        }
        seen.retainAll(ACTIONS);
        require(probe.isMissing() || seen.size() == 1, probe, "a probe needs exactly one of " + ACTIONS + ".");
        require(name.equals("readinessProbe") || probe.get("successThreshold").number(1) <= 1, probe,
            "successThreshold must be 1 in a " + name + ".");
        var port = probe.get("tcpSocket", "port");
        require(!port.isText() || !container.get("ports").named(port.text()).isMissing(), port,
            "the container has no port with the name \"" + port.text() + "\". A number needs no quotes.");
    }

    /** Checks the names of the disks, and that the pod has each one that its container mounts. */
    static void requireVolumes(Manifest manifest) {
        var claims = manifest.statefulSet().get("volumeClaimTemplates").items();
        var names = Stream.concat(claims.stream().map(claim -> claim.get("metadata", "name")),
            manifest.statefulSet().get("template", "spec", "volumes").items().stream().map(volume -> volume.get("name")))
            .filter(name -> name.text() != null).toList();
        names.forEach(name -> require(name.text().matches(NAME), name,
            "the name of a disk can have only small letters, digits and hyphens."));
        for (var mount : manifest.container().get("volumeMounts").items()) {
            require(!manifest.keepsData() || names.stream().anyMatch(name -> name.text().equals(mount.get("name").text())), mount,
                "the pod has no disk with the name " + mount.get("name").text() + ".");
        }
    }

    static void requireNamespace(Value name) {
        if (name.isText() && !name.isMissing() && !name.text().matches(NAME)) {
            throw FieldNames.wrong(name, "the name of a namespace can have only small letters, digits and hyphens.");
        }
    }

    static void requireAccessMode(Value mode) {
        require(ACCESS_MODES.contains(String.valueOf(mode.text())), mode,
            "Kubernetes does not know the access mode " + mode.text() + ".");
    }

    /** Returns the bytes of a size such as 10Gi or 500M. */
    static double bytes(Value size) {
        var parts = QUANTITY.matcher(String.valueOf(size.text()));
        require(parts.matches(), size,
            "Kubernetes does not know the size " + size.text() + ". Its units are M, Mi, G, Gi and so on.");
        var unit = parts.group(2) != null ? parts.group(2) : parts.group(3);
        var power = unit == null ? 0 : Math.max(1, "KMGTP".indexOf(unit) + 1);
        return Double.parseDouble(parts.group(1)) * Math.pow(parts.group(2) != null ? 1024 : 1000, power);
    }

    static void requireOneLimit(Value budget) {
        require(budget.get("minAvailable").isMissing() || budget.get("maxUnavailable").isMissing(), budget.get("minAvailable"),
            "a budget has either minAvailable or maxUnavailable, but not both.");
        for (var limit : List.of(budget.get("minAvailable"), budget.get("maxUnavailable"))) {
            require(!limit.isText() || limit.text().matches("\\d{1,3}%"), limit, "this must be a number without quotes.");
        }
    }

    static void require(boolean holds, Value at, String message) {
        if (!holds) {
            throw new AssertionError(at.withPlace(message));
        }
    }
}
