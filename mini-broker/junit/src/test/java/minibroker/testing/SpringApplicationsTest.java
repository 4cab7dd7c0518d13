package minibroker.testing;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.parallel.Isolated;
import org.springframework.beans.factory.DisposableBean;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.core.env.Environment;
import org.springframework.test.context.TestPropertySource;
import org.springframework.test.context.junit.jupiter.SpringJUnitConfig;

@Tag("long")
@Isolated
@DisplayName("Spring applications in tests")
class SpringApplicationsTest {
    private static final List<Application> STARTED = new CopyOnWriteArrayList<>();
    private static volatile boolean hasTables;

    @BeforeEach
    void forget() {
        STARTED.clear();
    }

    @Test
    @DisplayName("each get their own brokers although the annotation is shared, and start only once")
    void shared() {
        run(Shared.class, SharedWithProperty.class, SharedAgain.class);

        assertThat(STARTED).hasSize(2).allMatch(application -> application.isClosed);
    }

    @Test
    @DisplayName("get their own brokers in a nested class, and the outer one keeps its tables")
    void nested() {
        run(Outer.class);

        assertThat(STARTED).hasSize(3).allMatch(application -> application.isClosed);
    }

    @Test
    @DisplayName("have their tables after another one was closed with its cluster, even if they use no cluster")
    void othersStartAgain() {
        run(NoCluster.class, Shared.class, Own.class, NoClusterAgain.class, SharedAgain.class);

        assertThat(STARTED).allMatch(application -> application.isClosed);
    }

    @Test
    @DisplayName("are closed with their cluster, although an earlier class has failed before it began")
    void afterBrokenClass() {
        assertThat(TestClasses.run(false, Broken.class).getContainersFailedCount()).isOne();
        run(Own.class);

        assertThat(STARTED).isNotEmpty().allMatch(application -> application.isClosed);
    }

    private static void run(Class<?>... classes) {
        var summary = TestClasses.run(false, classes);
        assertThat(TestClasses.failuresIn(summary)).isEmpty();
        assertThat(summary.getTestsSucceededCount()).isGreaterThanOrEqualTo(classes.length);
    }

    /** Creates the tables of a database that all applications use, and drops them at its end, as Hibernate can. */
    static class Application implements DisposableBean {
        final String brokers;
        volatile boolean isClosed;

        Application(Environment environment) {
            brokers = environment.getProperty("spring.kafka.bootstrap-servers");
            hasTables = true;
            STARTED.add(this);
        }

        @Override
        public void destroy() {
            hasTables = false;
            isClosed = true;
        }

        void assertAloneOn(TestCluster cluster) {
            assertThat(STARTED).filteredOn(each -> !each.isClosed && cluster.bootstrapServers().equals(each.brokers))
                .containsExactly(this);
        }
    }

    @SpringJUnitConfig(Application.class)
    static class NoCluster {
        @Autowired Application application;

        @Test
        void hasItsTables() {
            assertThat(hasTables).isTrue();
        }
    }

    static class NoClusterAgain extends NoCluster {}

    @SpringJUnitConfig(Broken.Beans.class)
    @TestInstance(TestInstance.Lifecycle.PER_CLASS)
    static class Broken {
        static class Beans {}

        @Autowired Application missing;

        @Test
        void neverRuns() {}
    }

    abstract static class Listens extends NoCluster {
        TestCluster cluster;

        @Test
        void hasItsBrokers(TestCluster parameter) {
            application.assertAloneOn(cluster);
            application.assertAloneOn(parameter);
        }
    }

    @WithCluster
    static class Own extends Listens {}

    @WithCluster(shared = true)
    static class Shared extends Listens {}

    static class SharedAgain extends Shared {}

    @TestPropertySource(properties = "other=true")
    @TestInstance(TestInstance.Lifecycle.PER_CLASS)
    static class SharedWithProperty extends Shared {}

    @WithCluster
    static class Outer extends Listens {
        @AfterAll
        static void stillHasItsTables() {
            assertThat(hasTables).isTrue();
        }

        @Nested
        class Same extends Listens {}

        @Nested
        @TestPropertySource(properties = "other=true")
        class WithProperty extends Listens {
            @Test
            void outerFieldsAgree() {
                Outer.this.application.assertAloneOn(Outer.this.cluster);
            }
        }

        @Nested
        @WithCluster(topics = "other")
        class WithOwnCluster extends Listens {
            @Test
            void outerFieldsAgree() {
                Outer.this.application.assertAloneOn(Outer.this.cluster);
            }
        }
    }
}
