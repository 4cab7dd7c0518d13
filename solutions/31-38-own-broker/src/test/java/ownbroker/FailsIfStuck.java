package ownbroker;

import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import org.junit.jupiter.api.Timeout;

/**
 * Fails a test after a minute, even if it waits for the broker's lock and can't be interrupted. On a class, JUnit doesn't
 * apply this to the methods that run before and after each test.
 */
@Retention(RetentionPolicy.RUNTIME)
@Timeout(value = 60, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
@interface FailsIfStuck {}
