package brokerfromscratch.testkit.faults;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@DisplayName("A thread that a test has started")
class RunningTestsTest {
    private final RunningTests tests = new RunningTests();
    private final LogEnds first = new LogEnds(Map.of(), Set.of("first"));
    private final LogEnds second = new LogEnds(Map.of(), Set.of("second"));
    private final ExecutorService pool = Executors.newSingleThreadExecutor();

    @AfterEach
    void close() {
        pool.shutdown();
    }

    @Test
    @DisplayName("works for that test, even if another one has begun since")
    void parallel() throws Exception {
        tests.begin(first);
        CompletableFuture.runAsync(() -> tests.begin(second), other -> new Thread(other).start()).join();

        assertThat(pool.submit(tests::beginning).get()).isSameAs(first);
        assertThat(pool.submit(tests::thread).get()).isSameAs(Thread.currentThread());
    }

    @Test
    @DisplayName("works for the latest test once its own is over")
    void outlives() throws Exception {
        tests.begin(first);
        pool.submit(tests::beginning).get();

        tests.begin(second);

        assertThat(pool.submit(tests::beginning).get()).isSameAs(second);
    }
}
