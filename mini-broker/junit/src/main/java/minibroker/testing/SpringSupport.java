package minibroker.testing;

import java.util.HashMap;
import java.util.List;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.core.env.MapPropertySource;
import org.springframework.test.annotation.DirtiesContext.HierarchyMode;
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
    /** Each of these could send a test to the application's real cluster. The last one is that of {@code @EmbeddedKafka}. */
    private static final List<String> PROPERTIES = List.of("spring.kafka.bootstrap-servers",
        "spring.kafka.producer.bootstrap-servers", "spring.kafka.consumer.bootstrap-servers",
        "spring.kafka.streams.bootstrap-servers", "spring.embedded.kafka.brokers");

    /** Spring shares a context between tests with equal customizers, so each cluster gets a context of its own. */
    private record AddressOf(Class<?> owner) implements ContextCustomizer {
        @Override
        public void customizeContext(ConfigurableApplicationContext context, MergedContextConfiguration configuration) {
            var cluster = ClassCluster.of(owner).cluster();
            var addresses = new HashMap<String, Object>();
            PROPERTIES.forEach(name -> addresses.put(name, cluster.bootstrapServers()));
            context.getEnvironment().getPropertySources().addFirst(new MapPropertySource("mini-broker", addresses));
            ClassCluster.of(owner).createTopics(context.getEnvironment()::resolveRequiredPlaceholders);
            context.getBeanFactory().registerSingleton("testCluster", cluster);
        }
    }

    @Override
    public ContextCustomizer createContextCustomizer(Class<?> testClass, List<ContextConfigurationAttributes> attributes) {
        return ClassCluster.ownerOf(testClass).map(AddressOf::new).orElse(null);
    }

    /** Spring would keep the context until the JVM ends, and its consumers would go on calling a port that is free for others. */
    @Override
    public void afterTestClass(TestContext test) {
        ClassCluster.ownerOf(test.getTestClass()).ifPresent(owner ->
            ClassCluster.of(owner).beforeClose(() -> test.markApplicationContextDirty(HierarchyMode.EXHAUSTIVE)));
    }
}
