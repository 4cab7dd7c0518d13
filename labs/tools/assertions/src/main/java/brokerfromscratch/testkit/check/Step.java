package brokerfromscratch.testkit.check;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.extension.ExtendWith;

/** The step of the lab to which a class of checks belongs. */
@Documented
@ExtendWith(SkipUntilReached.class)
@TestMethodOrder(InSourceOrder.class)
@Target(ElementType.TYPE)
@Retention(RetentionPolicy.RUNTIME)
public @interface Step {
    /** The number of the step, starting with 1. */
    int value();
}
