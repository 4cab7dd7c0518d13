package minibroker.testing;

import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.UnaryOperator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Fails a test whose application would keep the address of another Kafka broker or of a schema registry. The message names the
 * properties, but not their values, because a URL can contain a password.
 *
 * @param written returns a property's value with its placeholders, {@link #SET_BY_TEST} if the test sets it, or null
 */
record ProductionGuard(Addresses addresses, Framework framework, UnaryOperator<String> written) {
    /** Stands for a value that the test sets, which may not exist yet. It fits wherever a URL, a host or a port does. */
    static final String SET_BY_TEST = "00000";

    private static final Pattern INNERMOST_PLACEHOLDER = Pattern.compile("\\$\\{([^:{}]+)(?::([^{}]*))?}");
    private static final int DEEPEST_PLACEHOLDER = 10;              // placeholders may form a circle

    enum Framework {
        SPRING("${spring.kafka.bootstrap-servers}"), QUARKUS("${kafka.bootstrap.servers}");

        private final String cluster;

        Framework(String cluster) {
            this.cluster = cluster;
        }

        /** Says how a test sets these properties, each of the form name=value. */
        String advice(List<String> settings) {
            return switch (this) {
                case SPRING -> "Add this line to the test class:\n    @TestPropertySource(properties = {\""
                    + String.join("\", \"", settings) + "\"})";
                case QUARKUS -> "Add this to the map that your test resource's start() returns, and remove any -D for it:\n    "
                    + String.join("\n    ", settings);
            };
        }
    }

    /** Throws if one of these properties leads out of the test. */
    void check(Collection<String> names) {
        var cures = new TreeMap<String, String>(Comparator.comparing(Addresses::canonical));
        names.stream().distinct().sorted(Comparator.reverseOrder())             // of two spellings, the one in lower case stays
            .forEach(name -> cureFor(name).ifPresent(value -> cures.putIfAbsent(Addresses.withoutIndex(name), value)));
        if (!cures.isEmpty()) {
            throw new IllegalStateException(message(cures));
        }
    }

    /** Returns a safe value for this property, or nothing if it needs none. */
    Optional<String> cureFor(String name) {
        return Address.allIn(expanded(name)).stream().filter(address -> !isOfTest(address))
            .flatMap(address -> AddressKind.of(name, address).map(kind -> safeValue(kind, address)).stream())
            .findFirst().filter(value -> !addresses.isKept(name));
    }

    private boolean isOfTest(Address address) {
        return address.host().equals(SET_BY_TEST) || address.isLoopback() && address.port().equals(SET_BY_TEST)
            || addresses.isOfCluster(address);
    }

    private String safeValue(AddressKind kind, Address address) {
        if (address.isOnlyHost()) {
            return "nowhere.invalid";
        }
        return switch (kind) {
            case KAFKA -> framework.cluster;
            case SCHEMA_REGISTRY -> "mock://test";
        };
    }

    /** A placeholder without a value becomes a question mark, which is in no host or port. */
    private String expanded(String name) {
        var value = Optional.ofNullable(written.apply(name)).orElse("");
        for (int depth = 0; depth < DEEPEST_PLACEHOLDER && value.contains("${"); depth++) {
            value = INNERMOST_PLACEHOLDER.matcher(value).replaceAll(placeholder -> Matcher.quoteReplacement(
                Optional.ofNullable(written.apply(placeholder.group(1))).or(() -> Optional.ofNullable(placeholder.group(2)))
                    .orElse("?")));
        }
        return value;
    }

    private String message(Map<String, String> cures) {
        var settings = cures.entrySet().stream().map(cure -> cure.getKey() + "=" + cure.getValue()).toList();
        return "this test could reach production, because the application would keep the address of another Kafka broker or "
            + "of a schema registry in " + String.join(", ", cures.keySet()) + ".\n" + framework.advice(settings)
            + "\nIf the test should use such an address, or if it is neither kind, set " + Addresses.KEEP + "="
            + String.join(",", cures.keySet()) + " instead.";
    }
}
