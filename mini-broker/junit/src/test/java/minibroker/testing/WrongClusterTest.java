package minibroker.testing;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.util.Map;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.parallel.Isolated;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.test.context.TestPropertySource;
import org.springframework.test.context.junit.jupiter.SpringJUnitConfig;

@Isolated
@DisplayName("A test that could get the wrong cluster")
class WrongClusterTest {
    @ParameterizedTest
    @ValueSource(classes = {StaticField.class, Constructed.class, SetUpOnce.class, OneInstance.class, SameSuperclass.class})
    @DisplayName("is refused if a class around it holds another one, while the tests with that cluster pass")
    void refused(Class<?> outer) {
        var summary = TestClasses.run(false, outer);

        assertThat(summary.getTestsSucceededCount()).isOne();
        assertThat(TestClasses.failuresIn(summary)).singleElement().asString()
            .contains(outer.getName() + "$Other could use the wrong cluster", "has that of " + outer.getName(), "parameter");
    }

    @ParameterizedTest
    @ValueSource(classes = {FromSpring.class, Siblings.class})
    @DisplayName("runs if it can get the right one")
    void right(Class<?> outer) {
        var summary = TestClasses.run(false, outer);

        assertThat(TestClasses.failuresIn(summary)).isEmpty();
        assertThat(summary.getTestsSucceededCount()).isEqualTo(2);
    }

    @Test
    @DisplayName("is told which of our clusters has its fixed port, until that one is closed")
    void fixedPort() throws IOException {
        int port;
        try (var free = new ServerSocket(0, 1, InetAddress.getByName("127.0.0.1"))) {
            port = free.getLocalPort();
        }
        try (var _ = start(port, StaticField.class)) {
            assertThatThrownBy(() -> start(port, Siblings.class))
                .hasMessageContaining("our own cluster for " + StaticField.class.getName() + " still has port " + port);
        }
        try (var second = start(port, Siblings.class)) {
            assertThat(second.bootstrapServers()).endsWith(":" + port);
        }
    }

    private static TestCluster start(int port, Class<?> testClass) {
        return FixedPorts.start(port, 1, testClass, () -> Clusters.start(1, port, Map.of(), ""));
    }

    static class Beans {}

    @SpringJUnitConfig(Beans.class)
    abstract static class Application {
        @Value("${spring.kafka.bootstrap-servers}") String brokers;

        @Test
        void hasItsBrokers(TestCluster cluster) {
            assertThat(cluster.bootstrapServers()).isEqualTo(brokers);
        }
    }

    @TestPropertySource(properties = "other=true")
    abstract static class OtherApplication extends Application {}

    @WithCluster
    static class StaticField extends Application {
        static TestCluster cluster;

        @Nested
        class Other extends OtherApplication {}
    }

    @WithCluster
    static class Constructed extends Application {
        final String address;

        Constructed(TestCluster cluster) {
            address = cluster.bootstrapServers();
        }

        @Nested
        class Other extends OtherApplication {}
    }

    @WithCluster
    static class SetUpOnce extends Application {
        @BeforeAll
        static void createTopic(TestCluster cluster) {
            cluster.createTopic("orders", 3);
        }

        @Nested
        class Other extends OtherApplication {}
    }

    @WithCluster
    @TestInstance(TestInstance.Lifecycle.PER_CLASS)
    static class OneInstance extends Application {
        TestCluster cluster;

        @Nested
        class Other extends OtherApplication {}
    }

    abstract static class WithStaticField {
        static TestCluster shared;

        @Test
        void hasItsCluster(TestCluster cluster) {
            assertThat(shared).isSameAs(cluster);
        }
    }

    @WithCluster
    static class SameSuperclass extends WithStaticField {
        @Nested
        @WithCluster
        class Other extends WithStaticField {}
    }

    @WithCluster
    static class FromSpring extends Application {
        final TestCluster cluster;

        FromSpring(@Autowired TestCluster cluster) {
            this.cluster = cluster;
        }

        @Nested
        @TestPropertySource(properties = "other=true")
        class Other {
            @Test
            void hasItsBrokers() {
                assertThat(cluster.bootstrapServers()).isEqualTo(brokers);
            }
        }
    }

    @WithCluster
    @SpringJUnitConfig(Beans.class)
    static class Siblings {
        @Nested
        class First extends WithStaticField {}

        @Nested
        @TestPropertySource(properties = "other=true")
        class Second extends WithStaticField {}
    }
}
