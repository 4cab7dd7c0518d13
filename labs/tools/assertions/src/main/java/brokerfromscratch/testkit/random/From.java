package brokerfromscratch.testkit.random;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/** The smallest value of a parameter. Without {@link UpTo}, a long is at most 2^42, so that sums do not overflow. */
@Documented
@Target(ElementType.PARAMETER)
@Retention(RetentionPolicy.RUNTIME)
public @interface From {
    /** Returns the smallest value that is allowed. */
    long value();
}
