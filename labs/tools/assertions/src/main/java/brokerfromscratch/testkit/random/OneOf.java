package brokerfromscratch.testkit.random;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/** The values of a parameter of the type String. Without it, there are short, empty, long and foreign texts, and null. */
@Documented
@Target(ElementType.PARAMETER)
@Retention(RetentionPolicy.RUNTIME)
public @interface OneOf {
    /** The simplest one first. {@code "null"} stands for null. */
    String[] value();
}
