package brokerfromscratch.testkit;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import org.junit.jupiter.api.Tag;

/**
 * Marks checks that use only what is public: Kafka's protocol, and files in Kafka's format. So Apache Kafka must pass them,
 * too, which {@code mvn verify -pl labs/tools/broker-checks -Papache} tests. If Kafka fails, the check is wrong.
 *
 * <p>Every {@link ClusterTest} has either this annotation or {@link MiniBrokerOnly}. In a class with this one, single
 * methods may have the other.
 */
@Documented
@Tag("public-protocol")
@Target(ElementType.TYPE)
@Retention(RetentionPolicy.RUNTIME)
public @interface PublicProtocol {}
