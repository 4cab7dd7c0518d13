package minibroker.testing;

import io.smallrye.config.ConfigSourceInterceptorContext;
import io.smallrye.config.ConfigValue;
import java.lang.management.ManagementFactory;
import java.util.HashSet;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Reads a Quarkus application's properties, and tells those that the test sets from the application's own.
 *
 * @param servers the addresses of the test's cluster, as our test resource has set them
 */
record QuarkusProperties(ConfigSourceInterceptorContext context, ConfigValue servers) {
    private static final Pattern SOURCE_OF_TEST = Pattern.compile("(?i).*(Dev ?Services|application-test\\.).*");

    /** Returns a property, with the cluster's address if Quarkus reads it as a broker's. */
    ConfigValue replaced(String name) {
        var value = context.proceed(name);
        var isAddress = value != null && Addresses.OF_QUARKUS.matcher(Addresses.plain(name)).matches();
        if (!isAddress || isFromTestResource(value) || addresses().isKept(name)) {
            return value;
        }
        return value.withValue(addresses().addressFor(name));
    }

    /** Throws if the application would keep an address that leads out of the test. */
    void check() {
        var names = names();
        var ofTest = names.stream().filter(name -> isOfTest(context.proceed(name)) || isOfTestProfile(name))
            .collect(Collectors.toSet());
        var variablesOfTest = ofTest.stream().map(Addresses::canonical).collect(Collectors.toSet());
        names.removeIf(name -> ofTest.contains(name)
            || sourceOf(name).equals("EnvConfigSource") && variablesOfTest.contains(Addresses.canonical(name)));
        new ProductionGuard(addresses(), ProductionGuard.Framework.QUARKUS, this::written).check(names);
    }

    /** The active profile's properties are also listed without it, and those of a channel also under quarkus.messaging. */
    private Set<String> names() {
        var names = new HashSet<String>();
        context.iterateNames().forEachRemaining(names::add);
        names.removeIf(name -> name.startsWith("%") || context.proceed(name) == null);
        names.removeAll(names.stream().filter(name -> name.startsWith("mp.messaging."))
            .map(name -> name.replaceFirst("mp", "quarkus")).collect(Collectors.toSet()));
        return names;
    }

    private String written(String name) {
        return Optional.ofNullable(replaced(name)).map(value -> isOfTest(value) ? ProductionGuard.SET_BY_TEST : value.getValue())
            .orElse(null);
    }

    private boolean isOfTest(ConfigValue value) {
        return isFromTestResource(value) || "test".equals(value.getProfile())
            || SOURCE_OF_TEST.matcher(String.valueOf(value.getConfigSourceName())).matches();
    }

    /** All test resources share one source, and another one may start a second cluster. */
    private boolean isFromTestResource(ConfigValue value) {
        return Objects.equals(value.getConfigSourceName(), servers.getConfigSourceName());
    }

    /** Quarkus turns a test profile's properties into system properties, so only the command lines tell them from others. */
    private boolean isOfTestProfile(String name) {
        return sourceOf(name).equals("SysPropConfigSource") && !commandLines().contains(name + "=");
    }

    private static String commandLines() {
        return ManagementFactory.getRuntimeMXBean().getInputArguments() + System.getenv("MAVEN_CMD_LINE_ARGS")
            + System.getenv("MAVEN_ARGS") + System.getenv("MAVEN_OPTS");
    }

    private String sourceOf(String name) {
        return String.valueOf(context.proceed(name).getConfigSourceName());
    }

    private Addresses addresses() {
        return new Addresses(servers.getValue(),
            name -> Optional.ofNullable(context.proceed(name)).map(ConfigValue::getValue).orElse(null));
    }
}
