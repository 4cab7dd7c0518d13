package brokerfromscratch.testkit.check;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import org.junit.jupiter.api.extension.ExtendWith;

/**
 * Marks a check that belongs to the code review of a step. It runs only after all requirements of the step ({@link Must}) are
 * green. If it fails, the learner sees a remark, but the step stays green. Their IDE and Maven show it as skipped.
 */
@Documented
@ExtendWith(SkipWithRemark.class)
@Target(ElementType.METHOD)
@Retention(RetentionPolicy.RUNTIME)
public @interface Review {}
