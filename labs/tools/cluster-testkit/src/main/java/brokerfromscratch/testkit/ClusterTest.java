package brokerfromscratch.testkit;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import org.junit.jupiter.api.ClassTemplate;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.ExtendWith;

/**
 * Runs all tests of a class with a cluster, once for each kind in {@link #on}. All tests of a run share one cluster. So each
 * test should use topics of its own, and a test that kills a broker must restart it.
 *
 * <p>Constructors, lifecycle methods and tests can have parameters of the types {@link Cluster} and {@link Clients}. The
 * clients are closed after each test. A test fails after two minutes.
 *
 * <p>{@code -Dcluster=APACHE}, or any other {@link ClusterKind}, overrides {@link #on} for all classes. Apache Kafka has
 * three nodes if all kinds in {@link #on} have three, and otherwise one.
 */
@ClassTemplate
@ExtendWith(ClusterExtension.class)
@Timeout(120)
@Documented
@Target(ElementType.TYPE)
@Retention(RetentionPolicy.RUNTIME)
public @interface ClusterTest {
    /** The kinds of clusters on which the tests run. */
    ClusterKind[] on() default ClusterKind.IN_JVM;

    /** Settings of server.properties, each as {@code "key=value"}. */
    String[] settings() default {};
}
