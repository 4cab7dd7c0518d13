package shipping;

import java.io.IOException;
import java.io.StringReader;
import java.util.Collection;
import java.util.Properties;
import org.springframework.boot.autoconfigure.ImportAutoConfiguration;
import org.springframework.boot.kafka.autoconfigure.KafkaAutoConfiguration;
import org.springframework.context.annotation.AnnotationConfigApplicationContext;
import org.springframework.core.env.PropertiesPropertySource;
import org.springframework.kafka.config.KafkaListenerEndpointRegistry;
import org.springframework.kafka.listener.MessageListenerContainer;

/**
 * A Spring Boot application with one listener, in the group {@code monitors}. It isn't a {@code @SpringBootTest}, because a
 * failure test creates its fault before the start, and may start the application twice.
 */
final class Application implements AutoCloseable {
    private final AnnotationConfigApplicationContext context = new AnnotationConfigApplicationContext();
    private final Collection<MessageListenerContainer> containers;

    @ImportAutoConfiguration(KafkaAutoConfiguration.class)
    static class WithKafka {}

    /**
     * @param listener a class with the constant {@code PROPERTIES}
     * @param ofTest   further properties, such as the broker's address
     */
    Application(Class<?> listener, Properties ofTest, Work work) throws IOException, ReflectiveOperationException {
        var properties = new Properties();
        properties.load(new StringReader((String) listener.getDeclaredField("PROPERTIES").get(null)));
        properties.putAll(ofTest);
        properties.put("spring.kafka.consumer.group-id", "monitors");
        properties.put("spring.kafka.listener.poll-timeout", "50ms");
        properties.put("spring.kafka.listener.auto-startup", "false");
        context.getEnvironment().getPropertySources().addFirst(new PropertiesPropertySource("application", properties));
        context.registerBean(Work.class, () -> work);
        context.register(listener, WithKafka.class);
        context.refresh();
        containers = context.getBean(KafkaListenerEndpointRegistry.class).getListenerContainers();
    }

    Collection<MessageListenerContainer> containers() {
        return containers;
    }

    void start() {
        containers.forEach(MessageListenerContainer::start);
    }

    /** True if Spring has stopped the listener's container after an error. The application itself keeps running then. */
    boolean hasStoppedListening() {
        return containers.stream().anyMatch(container -> !container.isInExpectedState());
    }

    @Override
    public void close() {
        context.close();
    }
}
