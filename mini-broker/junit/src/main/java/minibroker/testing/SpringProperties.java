package minibroker.testing;

import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.springframework.core.env.CompositePropertySource;
import org.springframework.core.env.ConfigurableEnvironment;
import org.springframework.core.env.EnumerablePropertySource;
import org.springframework.core.env.PropertySource;
import org.springframework.core.io.support.ResourcePropertySource;

/** Reads a Spring application's properties, and tells those that the test sets from the application's own. */
final class SpringProperties {
    /** The names of the sources that we add begin with this. */
    static final String OURS = "mini-broker";

    /** Those of an annotation's {@code properties}, and of {@code @DynamicPropertySource}. */
    private static final List<String> OF_TEST_CLASS = List.of("Inlined Test Properties", "Dynamic Test Properties");
    /** Those of an annotation's {@code args}, of Boot's {@code TestPropertyValues}, and of Testcontainers before Boot 3.4. */
    private static final List<String> OF_TEST_CODE =
        List.of("commandLineArgs", "test", "test-systemEnvironment", "testcontainersPropertySource");
    /** Boot's view of all other sources, which finds a property in any spelling. */
    private static final String ALL_SPELLINGS = "configurationProperties";
    private static final Pattern FILE = Pattern.compile("(?:class path resource|URL|file) \\[(.*?)]");
    private static final Pattern TEST_FOLDER =
        Pattern.compile("[/\\\\:](test-classes|(resources|src|out|bin)[/\\\\]test)[/\\\\]");

    private final ConfigurableEnvironment environment;
    private final List<String> ofTest;

    /** Call this before the context starts, when the only files that Spring itself has read are those of the test. */
    SpringProperties(ConfigurableEnvironment environment, Class<?> testClass) {
        this.environment = environment;
        var files = sources().filter(source -> source instanceof ResourcePropertySource
            || source.getName().contains("application-test.")).map(PropertySource::getName);
        this.ofTest = Stream.of(OF_TEST_CLASS.stream(), OF_TEST_CODE.stream(), files.filter(name -> isTestFile(name, testClass)))
            .flatMap(names -> names).toList();
    }

    /** A test can also name a file of the application, which then has the addresses of production. */
    private static boolean isTestFile(String sourceName, Class<?> testClass) {
        var testClasses = String.valueOf(testClass.getProtectionDomain().getCodeSource().getLocation());
        return FILE.matcher(sourceName).results().map(file -> file.group(1))
            .map(path -> Objects.toString(testClass.getClassLoader().getResource(path), "/" + path))
            .anyMatch(place -> place.startsWith(testClasses) || TEST_FOLDER.matcher(place).find());
    }

    List<String> sourceNames() {
        return sources().map(PropertySource::getName).toList();
    }

    List<String> names() {
        return namesIn(any -> true);
    }

    List<String> namesOfTest() {
        return namesIn(this::isOfTest);
    }

    List<String> namesIn(Predicate<PropertySource<?>> wanted) {
        return sources().filter(wanted).flatMap(SpringProperties::namesOf).toList();
    }

    private static Stream<String> namesOf(PropertySource<?> source) {
        if (source instanceof CompositePropertySource composite) {
            return composite.getPropertySources().stream().flatMap(SpringProperties::namesOf);
        }
        return source instanceof EnumerablePropertySource<?> listed ? Stream.of(listed.getPropertyNames()) : Stream.empty();
    }

    /** Returns null for an unresolved placeholder, too, and for the address of a container that has not started yet. */
    String valueOf(String name) {
        try {
            return environment.getProperty(name);
        } catch (RuntimeException unavailable) {
            return null;
        }
    }

    /**
     * Returns what {@link ProductionGuard} needs. It never calls the supplier of a dynamic property. A value that can't be read,
     * such as one that is encrypted, is null, because the application can't use it either.
     */
    String written(String name) {
        try {
            return sources().filter(source -> !source.getName().equals(ALL_SPELLINGS) && source.containsProperty(name))
                .findFirst()
                .map(source -> isOfTest(source) || source.getName().startsWith(OURS) ? ProductionGuard.SET_BY_TEST
                    : String.valueOf(source.getProperty(name)))
                .orElseGet(() -> inOtherSpelling(name));
        } catch (RuntimeException unavailable) {
            return null;
        }
    }

    private String inOtherSpelling(String name) {
        if (namesOfTest().stream().map(Addresses::canonical).anyMatch(Addresses.canonical(name)::equals)) {
            return ProductionGuard.SET_BY_TEST;
        }
        return Optional.ofNullable(environment.getPropertySources().get(ALL_SPELLINGS)).map(all -> all.getProperty(name))
            .map(Object::toString).orElse(null);
    }

    /** Returns true if the test's class sets this property, or the placeholder that is its complete value. */
    boolean isSetByTestClass(String name) {
        var ofClass = namesIn(source -> OF_TEST_CLASS.contains(source.getName()));
        return ofClass.contains(name) || sources().map(source -> source.getProperty(name)).filter(Objects::nonNull).limit(1)
            .anyMatch(value -> ofClass.contains(value.toString().replaceFirst("^\\$\\{([^:}]+)[^}]*}$", "$1")));
    }

    private boolean isOfTest(PropertySource<?> source) {
        return ofTest.contains(source.getName());
    }

    private Stream<PropertySource<?>> sources() {
        return environment.getPropertySources().stream();
    }
}
