package brokerfromscratch.testkit.check;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.extension.ExtendWith;

/**
 * Marks the end of a lab: a class of checks in which an unmodified Kafka client uses the complete broker with the learner's
 * layer. It runs when all core steps pass, or alone with {@code lab moment}.
 *
 * <p>A moment fails by itself when a broker's event loop or a process of its {@code @ClusterTest} dies. While it waits for an
 * application, call {@code requireAlive} of {@code WatchedStreams} or {@code ApplicationProcess}.
 */
@Documented
@Tag("moment")
@ExtendWith({SkipUntilReached.class, ProgramWatch.class})
@TestMethodOrder(InSourceOrder.class)
@Target(ElementType.TYPE)
@Retention(RetentionPolicy.RUNTIME)
public @interface Moment {}
