package minibroker.testing;

import java.util.HashMap;
import java.util.List;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.core.Ordered;
import org.springframework.core.env.MapPropertySource;
import org.springframework.test.context.BootstrapUtils;
import org.springframework.test.context.ContextConfigurationAttributes;
import org.springframework.test.context.ContextCustomizer;
import org.springframework.test.context.ContextCustomizerFactory;
import org.springframework.test.context.MergedContextConfiguration;
import org.springframework.test.context.TestContext;
import org.springframework.test.context.TestExecutionListener;

/**
 * Gives Spring the cluster of a test class. Spring finds this class in {@code META-INF/spring.factories}, and we call it only
 * for a class with Spring's extension, so a project without Spring never loads it.
 */
final class SpringSupport implements ContextCustomizerFactory, TestExecutionListener, Ordered {
    /** These are set even if the application has none of them. The last one is that of {@code @EmbeddedKafka}. */
    private static final List<String> PROPERTIES = List.of("spring.kafka.bootstrap-servers",
        "spring.kafka.producer.bootstrap-servers", "spring.kafka.consumer.bootstrap-servers",
        "spring.kafka.streams.bootstrap-servers", "spring.embedded.kafka.brokers");

    /** Spring shares a context between tests with equal customizers, so only between those with the same cluster. */
    private record AddressOf(ClassCluster owner) implements ContextCustomizer {
        @Override
        public void customizeContext(ConfigurableApplicationContext context, MergedContextConfiguration configuration) {
            owner.closeWith(SpringApplications.ALL::closeBefore);
            var cluster = owner.forClass(configuration.getTestClass())
                .cluster(context.getEnvironment()::resolveRequiredPlaceholders);
            var addresses = new HashMap<String, Object>();
            PROPERTIES.forEach(name -> addresses.put(name, cluster.bootstrapServers()));
            addresses.put("spring.kafka.streams.state-dir", cluster.streamsSettings("any").get("state.dir"));
            var login = new HashMap<String, Object>();
            cluster.clientSettings().forEach((name, value) -> {
                if (name.equals("security.protocol")) {
                    addresses.put("spring.kafka.security.protocol", value);
                }
                if (!name.equals("bootstrap.servers")) {
                    (name.startsWith("sasl.") ? login : addresses).put("spring.kafka.properties." + name, value);
                }
            });
            var sources = context.getEnvironment().getPropertySources();
            sources.addFirst(new MapPropertySource(SpringProperties.OURS, addresses));
            sources.addLast(new MapPropertySource(SpringProperties.OURS + "-login", login));    // the application's own wins
            new SpringAddresses(context.getEnvironment(), configuration.getTestClass(), cluster.clientSettings()).addTo(context);
            context.getBeanFactory().addBeanPostProcessor(new ProductionProperties(cluster.clientSettings()));
            context.getBeanFactory().registerSingleton("testCluster", cluster);
        }
    }

    /** Returns Spring's key for a class's context, without starting it. A hierarchy of contexts counts as one application. */
    static Object applicationOf(Class<?> testClass) {
        var configuration = BootstrapUtils.resolveTestContextBootstrapper(testClass).buildMergedContextConfiguration();
        while (configuration.getParent() != null) {
            configuration = configuration.getParent();
        }
        return configuration;
    }

    @Override
    public ContextCustomizer createContextCustomizer(Class<?> testClass, List<ContextConfigurationAttributes> attributes) {
        return ClassCluster.originalOf(testClass).map(AddressOf::new).orElse(null);
    }

    /** A class begins before any other listener can use its context, and ends after the last one has. */
    @Override
    public int getOrder() {
        return HIGHEST_PRECEDENCE;
    }

    @Override
    public void beforeTestClass(TestContext test) {
        SpringApplications.ALL.classBegins(test);
    }

    /** With {@code PER_CLASS}, this comes first. Spring 7 also gives an outer instance the beans of its nested class. */
    @Override
    public void prepareTestInstance(TestContext test) {
        SpringApplications.ALL.instanceIsPrepared(test);
        ClassCluster.usedBy(test.getTestClass()).filter(cluster -> !cluster.needsResolver())
            .ifPresent(cluster -> ClusterFields.redirect(test.getTestInstance(), cluster.cluster()));
    }

    @Override
    public void afterTestClass(TestContext test) {
        SpringApplications.ALL.classEnds(test);
    }
}
