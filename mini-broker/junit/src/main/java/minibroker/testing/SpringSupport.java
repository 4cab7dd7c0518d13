package minibroker.testing;

import java.util.HashMap;
import java.util.List;
import java.util.Optional;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.core.env.MapPropertySource;
import org.springframework.test.context.ContextConfigurationAttributes;
import org.springframework.test.context.ContextCustomizer;
import org.springframework.test.context.ContextCustomizerFactory;
import org.springframework.test.context.MergedContextConfiguration;
import org.springframework.test.context.TestContext;
import org.springframework.test.context.TestExecutionListener;

/**
 * Gives Spring the cluster of a test class. Spring finds this class in {@code META-INF/spring.factories}; nothing else refers to
 * it, so a project without Spring never loads it.
 */
final class SpringSupport implements ContextCustomizerFactory, TestExecutionListener {
    /** These are set even if the application has none of them. The last one is that of {@code @EmbeddedKafka}. */
    private static final List<String> PROPERTIES = List.of("spring.kafka.bootstrap-servers",
        "spring.kafka.producer.bootstrap-servers", "spring.kafka.consumer.bootstrap-servers",
        "spring.kafka.streams.bootstrap-servers", "spring.embedded.kafka.brokers");

    /** Spring shares a context between tests with equal customizers, so only between those with the same cluster. */
    private record AddressOf(ClassCluster.Key key) implements ContextCustomizer {
        @Override
        public void customizeContext(ConfigurableApplicationContext context, MergedContextConfiguration configuration) {
            var cluster = ClassCluster.of(key).cluster(context.getEnvironment()::resolveRequiredPlaceholders);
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
            sources.addFirst(new MapPropertySource("mini-broker", addresses));
            sources.addLast(new MapPropertySource("mini-broker-login", login));         // the application's own login wins
            new SpringAddresses(context.getEnvironment(), cluster.clientSettings()).addTo(context);
            context.getBeanFactory().addBeanPostProcessor(new ProductionProperties(cluster.clientSettings()));
            context.getBeanFactory().registerSingleton("testCluster", cluster);
        }
    }

    @Override
    public ContextCustomizer createContextCustomizer(Class<?> testClass, List<ContextConfigurationAttributes> attributes) {
        return ClassCluster.ownerOf(testClass).map(ClassCluster.Key::of).map(AddressOf::new).orElse(null);
    }

    @Override
    public void beforeTestClass(TestContext test) {
        applicationsOf(test).ifPresent(applications -> applications.classBegins(test));
    }

    @Override
    public void afterTestClass(TestContext test) {
        applicationsOf(test).ifPresent(applications -> applications.classEnds(test));
    }

    private static Optional<SpringApplications> applicationsOf(TestContext test) {
        return ClassCluster.ownerOf(test.getTestClass()).map(ClassCluster.Key::of).map(ClassCluster::of)
            .map(SpringApplications::on);
    }
}
