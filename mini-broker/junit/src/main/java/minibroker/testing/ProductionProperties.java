package minibroker.testing;

import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import org.springframework.beans.BeanWrapperImpl;
import org.springframework.beans.factory.config.BeanPostProcessor;

/**
 * Removes from Spring Boot's {@code KafkaProperties} what fits only the application's real cluster: its addresses, protocol,
 * stores and state folder. A property source could replace them, but not remove them, and Kafka rejects a password for our PEM
 * file. The bean is known only by its name, because its package differs between Boot 3 and 4.
 *
 * @param ofCluster the cluster's settings for clients
 */
record ProductionProperties(Map<String, Object> ofCluster) implements BeanPostProcessor {
    private static final Pattern BEAN = Pattern.compile("org\\.springframework\\.boot\\..*\\.KafkaProperties");
    private static final List<String> CLIENTS = List.of("", "producer.", "consumer.", "admin.", "streams.");
    private static final Pattern OF_STORES = Pattern.compile("bundle|keyPassword|(key|trust)Store.*");
    private static final Pattern OF_REAL_CLUSTER = Pattern.compile("((\\w+\\.)?consumer\\.|producer\\.|admin\\.)?"
        + "(bootstrap\\.servers|security\\.protocol|state\\.dir|ssl\\.(truststore|keystore|key|engine)\\..+)");

    @Override
    @SuppressWarnings("unchecked")                      // Boot declares these maps with strings
    public Object postProcessAfterInitialization(Object bean, String name) {
        if (BEAN.matcher(bean.getClass().getName()).matches()) {
            var all = new BeanWrapperImpl(bean);
            for (var client : CLIENTS) {
                var ssl = new BeanWrapperImpl(all.getPropertyValue(client + "ssl"));
                List.of(ssl.getPropertyDescriptors()).stream().filter(each -> OF_STORES.matcher(each.getName()).matches())
                    .forEach(each -> ssl.setPropertyValue(each.getName(), null));
                if (all.isWritableProperty(client + "bootstrapServers")) {      // a placeholder configurer can outrank any source
                    all.setPropertyValue(client + "bootstrapServers", ((String) ofCluster.get("bootstrap.servers")).split(","));
                }
                all.setPropertyValue(client + "security.protocol", ofCluster.get("security.protocol"));
                ((Map<String, String>) all.getPropertyValue(client + "properties")).keySet()
                    .removeIf(OF_REAL_CLUSTER.asMatchPredicate());
            }
            var common = (Map<String, String>) all.getPropertyValue("properties");
            ofCluster.keySet().stream().filter(each -> each.startsWith("ssl."))
                .forEach(each -> common.put(each, (String) ofCluster.get(each)));
        }
        return bean;
    }
}
