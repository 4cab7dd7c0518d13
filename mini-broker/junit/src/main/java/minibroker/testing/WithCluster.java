package minibroker.testing;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Inherited;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import org.junit.jupiter.api.extension.ExtendWith;

/**
 * Gives a test class a cluster of its own, which its {@code @Nested} classes share. Parameters and fields of the type {@link
 * TestCluster} get it, and Spring gets its address as {@code spring.kafka.bootstrap-servers}.
 *
 * <p>After each test, all faults end, but records and groups stay. A rule that has never matched fails its test; see {@link
 * Fault}. After the last test, the cluster is deleted.
 *
 * <p>With Spring, a class that has another application context gets another cluster, even if it's nested or shared. Topics,
 * settings, users and ACLs can have placeholders: {@code "${orders.topic}"}. The test fails before its application starts if
 * that would keep the address of another Kafka broker or of a schema registry.
 */
@Target(ElementType.TYPE)
@Retention(RetentionPolicy.RUNTIME)
@Documented
@Inherited
@ExtendWith(ClusterExtension.class)
public @interface WithCluster {
    /** One or three. With three, each partition has three replicas, and {@code acks=all} needs two of them. */
    int brokers() default 1;

    /** The topics that exist before the first test. */
    String[] topics() default {};

    /** How many partitions each of {@link #topics} has. */
    int partitions() default 1;

    /**
     * Lines of server.properties, such as {@code "auto.create.topics.enable=false"}, in any form that such a file allows. A name
     * that neither mini-broker nor Apache Kafka knows fails the test, except that of a plug-in in an {@link #image}.
     */
    String[] settings() default {};

    /** If true, all classes with an equal annotation use one cluster until the tests end, so Spring can share its context. */
    boolean shared() default false;

    /** The {@code security.protocol} of the clients: PLAINTEXT, SSL, SASL_PLAINTEXT or SASL_SSL. */
    String security() default "PLAINTEXT";

    /**
     * Who can log in, as {@code "shop=secret"}. Spring and {@link TestCluster#clientSettings()} use the first one. There is also
     * the super user {@code admin}, whose password is {@code admin-secret} unless you name another.
     */
    String[] users() default {};

    /** What the users may do, as {@code "shop READ,WRITE topic orders"}. If there are none, they may do everything. */
    String[] acls() default {};

    /** If true, a failure shows the last requests and responses. {@code -Dminibroker.trace=true} does that for all classes. */
    boolean trace() default false;

    /** The port of the first broker; the others add 100 and 200. By default, all get free ports. */
    int port() default 0;

    /**
     * An image of Apache Kafka, such as {@code "apache/kafka:4.4.0"}, which Testcontainers runs in place of mini-broker.
     * {@code -Dminibroker.image=NAME} sets one for all classes that name none.
     */
    String image() default "";
}
