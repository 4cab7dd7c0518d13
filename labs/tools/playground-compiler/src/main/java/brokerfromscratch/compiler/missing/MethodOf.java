package brokerfromscratch.compiler.missing;

import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;

/** Marks a static method that becomes a method of another class. Unless it stays static, its first parameter is {@code this}. */
@Retention(RetentionPolicy.RUNTIME)
public @interface MethodOf {
    Class<?> value();

    boolean isStatic() default false;
}
