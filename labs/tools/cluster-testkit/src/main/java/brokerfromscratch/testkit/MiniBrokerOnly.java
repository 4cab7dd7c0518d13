package brokerfromscratch.testkit;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import org.junit.jupiter.api.Tag;

/**
 * Marks checks that Apache Kafka need not pass, because they use mini-broker's own classes or a guarantee that Kafka does
 * not give.
 */
@Documented
@Tag("mini-broker-only")
@Target({ElementType.TYPE, ElementType.METHOD})
@Retention(RetentionPolicy.RUNTIME)
public @interface MiniBrokerOnly {
    /** Why Kafka cannot pass, as the end of a sentence, for example "Kafka deletes segments only every five minutes". */
    String value();
}
