package minibroker.testing;

import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.springframework.beans.factory.config.BeanFactoryPostProcessor;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.beans.factory.config.InstantiationAwareBeanPostProcessor;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.event.ContextRefreshedEvent;
import org.springframework.core.env.ConfigurableEnvironment;
import org.springframework.core.env.MapPropertySource;
import org.springframework.core.env.SystemEnvironmentPropertySource;
import org.springframework.util.ClassUtils;

/**
 * Overrides each address and protocol of Spring Boot and Spring Cloud Stream in the application's own spelling, because the keys
 * of a map, such as a binder's {@code environment}, have no canonical one. Then {@link ProductionGuard} checks the rest. Both
 * happen after Spring has read each {@code @PropertySource}, and again before the next bean if the sources have changed since.
 */
final class SpringAddresses implements BeanFactoryPostProcessor, InstantiationAwareBeanPostProcessor {
    private static final String OUR_PROPERTIES = SpringProperties.OURS + "-addresses";
    /** Boot reads names like SPRING_KAFKA_... only from a SystemEnvironmentPropertySource whose name ends like this. */
    private static final String OUR_VARIABLES = SpringProperties.OURS + "-systemEnvironment";
    private static final Pattern NAMED_BINDER = Pattern.compile("^spring\\.cloud\\.stream\\.binders\\.[^.]+\\.");
    private static final Pattern PROTOCOL = Pattern.compile("spring(kafka|cloudstream).*securityprotocol");
    private static final Pattern READ_BY_BINDER =
        Pattern.compile("(?!springcloudstreambinders)(" + Addresses.OF_SPRING + "|spring(kafka|cloudstream).*schemaregistryurl)");
    private static final String KAFKA_BINDER =
        "org.springframework.cloud.stream.binder.kafka.properties.KafkaBinderConfigurationProperties";
    private static final String REGISTRAR = "org.springframework.test.context.DynamicPropertyRegistrar";

    private final ConfigurableEnvironment environment;
    private final Map<String, Object> ofCluster;
    private final SpringProperties properties;
    private final Addresses addresses;
    private final ProductionGuard guard;
    private boolean isStarting;                                 // later, other threads read the sources, so they must not change
    private BooleanSupplier hasPropertiesOfTest;
    private List<String> seenSources = List.of();
    private List<String> seenNames = List.of();
    private List<String> unchecked = List.of();

    /** @param ofCluster the cluster's settings for clients */
    SpringAddresses(ConfigurableEnvironment environment, Class<?> testClass, Map<String, Object> ofCluster) {
        this.environment = environment;
        this.ofCluster = ofCluster;
        this.properties = new SpringProperties(environment, testClass);
        this.addresses = new Addresses((String) ofCluster.get("bootstrap.servers"), properties::valueOf);
        this.guard = new ProductionGuard(addresses, ProductionGuard.Framework.SPRING, properties::written);
    }

    /** Call this before the context starts. */
    void addTo(ConfigurableApplicationContext context) {
        context.addBeanFactoryPostProcessor(this);
        context.getBeanFactory().addBeanPostProcessor(this);
        context.addApplicationListener((ContextRefreshedEvent event) -> started());
    }

    /** A registrar is a bean that sets properties for the test. Spring calls those, freezes the factory, and creates the rest. */
    @Override
    public synchronized void postProcessBeanFactory(ConfigurableListableBeanFactory beans) {
        var hasRegistrar = ClassUtils.isPresent(REGISTRAR, null)
            && beans.getBeanNamesForType(ClassUtils.resolveClassName(REGISTRAR, null), false, false).length > 0;
        hasPropertiesOfTest = () -> !hasRegistrar || beans.isConfigurationFrozen();
        isStarting = true;
        update();
    }

    @Override
    public synchronized Object postProcessBeforeInstantiation(Class<?> type, String bean) {
        update();
        return null;                                            // Spring creates the bean as usual
    }

    private synchronized void started() {
        update();
        isStarting = false;
    }

    private void update() {
        if (!isStarting) {
            return;
        }
        if (!seenSources.equals(properties.sourceNames()) || !seenNames.equals(properties.names())) {
            replace();
            seenSources = properties.sourceNames();
            seenNames = properties.names();
        }
        if (hasPropertiesOfTest.getAsBoolean()) {
            guard.check(unchecked);
            unchecked = List.of();
        }
    }

    private void replace() {
        var sources = environment.getPropertySources();
        List.of(OUR_PROPERTIES, OUR_VARIABLES).forEach(sources::remove);
        var names = properties.names();
        var variables = properties.namesIn(SystemEnvironmentPropertySource.class::isInstance);
        var elsewhere = bindersOfTest(names);
        var others = names.stream().filter(name -> elsewhere.stream().noneMatch(name::startsWith) && !variables.contains(name));
        var ofVariables = overrides(variables);
        var ofOthers = overrides(others.toList());

        sources.addFirst(new SystemEnvironmentPropertySource(OUR_VARIABLES, ofVariables));
        sources.addFirst(new MapPropertySource(OUR_PROPERTIES, ofOthers));
        if (ClassUtils.isPresent(KAFKA_BINDER, null)) {
            refuseAddressesOfJvm();
        }
        var replaced = new HashSet<>(ofVariables.keySet());
        replaced.addAll(ofOthers.keySet());
        var ofTest = canonicalLists(properties.namesOfTest());
        unchecked = names.stream().filter(name -> !replaced.contains(name) && !isInListOfTest(name, ofTest)).toList();
    }

    private static Set<String> canonicalLists(List<String> names) {
        return names.stream().map(Addresses::withoutIndex).map(Addresses::canonical).collect(Collectors.toSet());
    }

    /** Boot takes a complete list from one source, so the test's list hides all elements of the application's. */
    private static boolean isInListOfTest(String name, Set<String> ofTest) {
        var list = Addresses.withoutIndex(name);
        return !list.equals(name) && ofTest.contains(Addresses.canonical(list));
    }

    /** Each binder gets a context of its own, in which system properties and environment variables win over all our sources. */
    void refuseAddressesOfJvm() {
        var ofJvm = new HashMap<>(environment.getSystemEnvironment());
        ofJvm.putAll(environment.getSystemProperties());
        for (var name : addresses.replacements(ofJvm.keySet(), READ_BY_BINDER).keySet()) {
            var value = environment.resolvePlaceholders(ofJvm.get(name).toString());
            if (!Address.allIn(value).stream().allMatch(each -> addresses.isOfCluster(each) || each.scheme().equals("mock"))) {
                throw new IllegalStateException("this test could reach production: Spring Cloud Stream prefers the environment "
                    + "variable or system property " + name + " to the test's own address. Unset it for the tests");
            }
        }
    }

    private Map<String, Object> overrides(List<String> names) {
        var overrides = new HashMap<String, Object>();
        var ofTest = properties.namesOfTest().stream()
            .collect(Collectors.toMap(Addresses::canonical, name -> name, (first, later) -> first));
        names.forEach(name -> inSpellingOfTest(name, ofTest).ifPresent(value -> overrides.put(name, value)));
        overrides.putAll(addresses.replacements(names, Addresses.OF_SPRING));
        names.stream().filter(name -> PROTOCOL.matcher(Addresses.plain(name)).matches() && !addresses.isKept(name))
            .forEach(name -> overrides.put(name, ofCluster.getOrDefault("security.protocol", "PLAINTEXT")));
        return overrides;
    }

    /** Returns the test's value for an address that it spells differently, because {@code @Value} would get the application's. */
    private Optional<String> inSpellingOfTest(String name, Map<String, String> ofTest) {
        return Optional.ofNullable(ofTest.get(Addresses.canonical(name)))
            .filter(other -> ProductionGuard.SET_BY_TEST.equals(properties.written(other)))
            .filter(other -> Addresses.withoutIndex(name).equals(name) && guard.cureFor(name).isPresent())
            .map(properties::valueOf);
    }

    /** Returns the prefixes of the named binders whose addresses all come from the test itself, which means a second cluster. */
    private List<String> bindersOfTest(List<String> names) {
        var all = names.stream().filter(name -> Addresses.OF_SPRING.matcher(Addresses.plain(name)).matches()).toList();
        return all.stream().flatMap(name -> NAMED_BINDER.matcher(name).results()).map(MatchResult::group)
            .filter(binder -> all.stream().filter(name -> name.startsWith(binder)).allMatch(properties::isSetByTestClass))
            .toList();
    }
}
