package brokerfromscratch.pausing;

import static java.util.concurrent.TimeUnit.HOURS;
import static org.assertj.core.api.Assertions.assertThat;

import brokerfromscratch.testkit.forced.FastClock;
import brokerfromscratch.testkit.forced.ShortSleeps;
import brokerfromscratch.testkit.forced.SlowResponse;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.Date;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import java.util.function.LongSupplier;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.function.Executable;
import org.junit.jupiter.api.function.ThrowingConsumer;

/** It has a package of its own, because the rewriters copy the package of their caller. */
@Timeout(60)
@DisplayName("In rewritten code,")
class TimedCallsTest {
    private static final Duration HOUR = Duration.ofHours(1);

    interface WithNanos {
        void sleep(long millis, int nanos) throws InterruptedException;
    }

    @Test
    @ExtendWith(ShortSleeps.class)
    @DisplayName("each kind of sleep is skipped, even through a method reference")
    void sleeps() throws Throwable {
        WithNanos withNanos = Thread::sleep;
        ThrowingConsumer<Duration> ofDuration = Thread::sleep;
        ThrowingConsumer<Long> ofUnit = HOURS::sleep;
        var skipped = new AtomicInteger();

        for (var sleep : List.<Executable>of(() -> HOURS.sleep(1), () -> LockSupport.parkNanos(this, HOUR.toNanos()),
                () -> withNanos.sleep(HOUR.toMillis(), 1), () -> ofDuration.accept(HOUR), () -> ofUnit.accept(1L))) {
            ShortSleeps.duringNext(skipped::incrementAndGet);
            sleep.execute();
        }

        assertThat(skipped).hasValue(5);
    }

    @Test
    @DisplayName("each way to read the clock gets the fast one")
    void clocks() {
        FastClock.run(Clocks.class);
    }

    static class Clocks implements Runnable {
        @Override
        public void run() {
            assertThat(List.<LongSupplier>of(System::currentTimeMillis, () -> System.nanoTime() / 1_000_000,
                    Clock.systemUTC()::millis, () -> Instant.now().toEpochMilli(), () -> new Date().getTime()))
                .allSatisfy(clock -> assertThat(-clock.getAsLong() + clock.getAsLong()).isEqualTo(600_000));
        }
    }

    @Test
    @DisplayName("a timeout expires if the response is slower, and the clock shows that")
    void timeouts() {
        SlowResponse.run(HOUR.multipliedBy(2), Timeouts.class);
    }

    static class Timeouts implements Runnable {
        @Override
        public void run() {
            var before = Instant.now();
            try {
                assertThat(new CountDownLatch(1).await(1, HOURS)).isFalse();
            } catch (InterruptedException e) {
                throw new AssertionError(e);
            }
            assertThat(Duration.between(before, Instant.now())).isGreaterThanOrEqualTo(HOUR);
        }
    }
}
