package minibroker.testing;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.springframework.beans.factory.config.BeanFactoryPostProcessor;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.beans.factory.config.InstantiationAwareBeanPostProcessor;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.event.ContextRefreshedEvent;
import org.springframework.core.env.CompositePropertySource;
import org.springframework.core.env.ConfigurableEnvironment;
import org.springframework.core.env.EnumerablePropertySource;
import org.springframework.core.env.MapPropertySource;
import org.springframework.core.env.PropertySource;
import org.springframework.core.env.SystemEnvironmentPropertySource;
import org.springframework.util.ClassUtils;

/**
 * Overrides each address and protocol of Spring Boot and Spring Cloud Stream in the application's own spelling, because the keys
 * of a map, such as a binder's {@code environment}, have no canonical one. It runs after Spring has read each
 * {@code @PropertySource}, and again before the next bean if the application has added or moved a source since.
 */
final class SpringAddresses implements BeanFactoryPostProcessor, InstantiationAwareBeanPostProcessor {
    private static final String OUR_PROPERTIES = "mini-broker-addresses";
    /** Boot reads names like SPRING_KAFKA_... only from a SystemEnvironmentPropertySource whose name ends like this. */
    private static final String OUR_VARIABLES = "mini-broker-systemEnvironment";
    private static final List<String> SOURCES_OF_TEST = List.of("Inlined Test Properties", "Dynamic Test Properties");
    private static final Pattern NAMED_BINDER = Pattern.compile("^spring\\.cloud\\.stream\\.binders\\.[^.]+\\.");
    private static final Pattern PROTOCOL = Pattern.compile("spring(kafka|cloudstream).*securityprotocol");
    private static final Pattern READ_BY_BINDER = Pattern.compile("(?!springcloudstreambinders)" + Addresses.OF_SPRING);
    private static final String KAFKA_BINDER =
        "org.springframework.cloud.stream.binder.kafka.properties.KafkaBinderConfigurationProperties";

    private final ConfigurableEnvironment environment;
    private final Map<String, Object> ofCluster;
    private boolean isStarting;                                 // later, other threads read the sources, so they must not change
    private List<String> seenSources = List.of();
    private List<String> seenNames = List.of();

    /** @param ofCluster the cluster's settings for clients */
    SpringAddresses(ConfigurableEnvironment environment, Map<String, Object> ofCluster) {
        this.environment = environment;
        this.ofCluster = ofCluster;
    }

    /** Call this before the context starts. */
    void addTo(ConfigurableApplicationContext context) {
        context.addBeanFactoryPostProcessor(this);
        context.getBeanFactory().addBeanPostProcessor(this);
        context.addApplicationListener((ContextRefreshedEvent event) -> started());
    }

    @Override
    public synchronized void postProcessBeanFactory(ConfigurableListableBeanFactory beans) {
        isStarting = true;
        replace();
    }

    @Override
    public synchronized Object postProcessBeforeInstantiation(Class<?> type, String bean) {
        if (isStarting && !(seenSources.equals(sourceNames()) && seenNames.equals(propertyNames()))) {
            replace();
        }
        return null;                                            // Spring creates the bean as usual
    }

    private synchronized void started() {
        isStarting = false;
    }

    private void replace() {
        var addresses = new Addresses((String) ofCluster.get("bootstrap.servers"), this::valueOf);
        var sources = environment.getPropertySources();
        List.of(OUR_PROPERTIES, OUR_VARIABLES).forEach(sources::remove);
        var names = propertyNames();
        var variables = namesIn(sources.stream().filter(SystemEnvironmentPropertySource.class::isInstance));
        var elsewhere = bindersOfTest(names);
        var others = names.stream().filter(name -> elsewhere.stream().noneMatch(name::startsWith) && !variables.contains(name));

        sources.addFirst(new SystemEnvironmentPropertySource(OUR_VARIABLES, overrides(variables, addresses)));
        sources.addFirst(new MapPropertySource(OUR_PROPERTIES, overrides(others.toList(), addresses)));
        addresses.warnOfOthers(names.stream().filter(name -> !seenNames.contains(name)).toList());
        if (ClassUtils.isPresent(KAFKA_BINDER, null)) {
            refuseAddressesOfJvm(addresses);
        }
        seenSources = sourceNames();
        seenNames = propertyNames();
    }

    private List<String> sourceNames() {
        return environment.getPropertySources().stream().map(PropertySource::getName).toList();
    }

    private List<String> propertyNames() {
        return namesIn(environment.getPropertySources().stream());
    }

    /** Each binder gets a context of its own, in which system properties and environment variables win over all our sources. */
    void refuseAddressesOfJvm(Addresses addresses) {
        var ofJvm = new HashMap<>(environment.getSystemEnvironment());
        ofJvm.putAll(environment.getSystemProperties());
        for (var name : addresses.replacements(ofJvm.keySet(), READ_BY_BINDER).keySet()) {
            if (addresses.leadsElsewhere(environment.resolvePlaceholders(ofJvm.get(name).toString()))) {
                throw new IllegalStateException("this test could reach production: Spring Cloud Stream prefers the environment "
                    + "variable or system property " + name + " to the test's cluster. Unset it for the tests");
            }
        }
    }

    private Map<String, Object> overrides(List<String> names, Addresses addresses) {
        var overrides = new HashMap<String, Object>(addresses.replacements(names, Addresses.OF_SPRING));
        names.stream().filter(name -> PROTOCOL.matcher(Addresses.plain(name)).matches() && !addresses.isKept(name))
            .forEach(name -> overrides.put(name, ofCluster.getOrDefault("security.protocol", "PLAINTEXT")));
        return overrides;
    }

    /** Returns the prefixes of the named binders whose addresses all come from the test itself, which means a second cluster. */
    private List<String> bindersOfTest(List<String> names) {
        var all = names.stream().filter(name -> Addresses.OF_SPRING.matcher(Addresses.plain(name)).matches()).toList();
        return all.stream().flatMap(name -> NAMED_BINDER.matcher(name).results()).map(MatchResult::group)
            .filter(binder -> all.stream().filter(name -> name.startsWith(binder)).allMatch(this::isSetByTest)).toList();
    }

    /** Returns true if the test sets this property, or the placeholder that is its complete value. */
    private boolean isSetByTest(String name) {
        var sources = environment.getPropertySources();
        var ofTest = namesIn(sources.stream().filter(source -> SOURCES_OF_TEST.contains(source.getName())));
        return ofTest.contains(name) || sources.stream().map(source -> source.getProperty(name)).filter(Objects::nonNull).limit(1)
            .anyMatch(value -> ofTest.contains(value.toString().replaceFirst("^\\$\\{([^:}]+)[^}]*}$", "$1")));
    }

    private static List<String> namesIn(Stream<PropertySource<?>> sources) {
        return sources.flatMap(SpringAddresses::namesOf).toList();
    }

    private static Stream<String> namesOf(PropertySource<?> source) {
        if (source instanceof CompositePropertySource composite) {
            return composite.getPropertySources().stream().flatMap(SpringAddresses::namesOf);
        }
        return source instanceof EnumerablePropertySource<?> listed ? Stream.of(listed.getPropertyNames()) : Stream.empty();
    }

    /** A warning must not fail a test, so an unresolved placeholder, or a container that has not started yet, has no value. */
    private String valueOf(String name) {
        try {
            return environment.getProperty(name);
        } catch (RuntimeException unavailable) {
            return null;
        }
    }
}
