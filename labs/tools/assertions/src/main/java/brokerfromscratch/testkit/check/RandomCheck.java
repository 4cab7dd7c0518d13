package brokerfromscratch.testkit.check;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Marks the last check of a step, which makes random calls. It tests all requirements of the step, and so it names none. */
@Test
@Tag("random-calls")
@Documented
@DisplayName("inputs that nobody chose give the right results")
@Target(ElementType.METHOD)
@Retention(RetentionPolicy.RUNTIME)
public @interface RandomCheck {}
