package minibroker.testing;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Isolated;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.PropertySource;
import org.springframework.test.context.DynamicPropertyRegistrar;
import org.springframework.test.context.DynamicPropertyRegistry;
import org.springframework.test.context.DynamicPropertySource;
import org.springframework.test.context.TestPropertySource;
import org.springframework.test.context.junit.jupiter.SpringJUnitConfig;

@Isolated
@DisplayName("A Spring application with the address of production's schema registry")
class ProductionGuardTest {
    private static final String NAME = "shop.schema.registry.url";
    private static final String OF_TEST = "http://of-test.invalid";
    private static final AtomicInteger STARTS = new AtomicInteger();

    @BeforeEach
    void forget() {
        STARTS.set(0);
    }

    @ParameterizedTest
    @ValueSource(classes = {Unchanged.class, WithOtherRegistrar.class})
    @DisplayName("never starts in a test")
    void refused(Class<?> test) {
        assertThat(TestClasses.failuresIn(TestClasses.run(false, test))).singleElement()
            .satisfies(failure -> assertThat(failure).hasStackTraceContaining(NAME + "=mock://test"));
        assertThat(STARTS).hasValue(0);
    }

    @Test
    @DisplayName("starts if the test sets that address, in whichever way")
    void setByTest() {
        var summary = TestClasses.run(false, Inline.class, InFile.class, Dynamic.class, WithRegistrar.class);

        assertThat(TestClasses.failuresIn(summary)).isEmpty();
        assertThat(STARTS).hasValue(4);
    }

    @PropertySource("classpath:production.properties")
    static class Application {
        Application() {
            STARTS.incrementAndGet();
        }
    }

    @SpringJUnitConfig(Application.class)
    @WithCluster(shared = true)
    static class Unchanged {
        @Test
        void hasRegistryOfTest(@Value("${" + NAME + "}") String registry) {
            assertThat(registry).isEqualTo(OF_TEST);
        }
    }

    @TestPropertySource(properties = NAME + "=" + OF_TEST)
    static class Inline extends Unchanged {}

    @TestPropertySource("classpath:registry-of-test.properties")
    static class InFile extends Unchanged {}

    static class Dynamic extends Unchanged {
        @DynamicPropertySource
        static void registry(DynamicPropertyRegistry properties) {
            properties.add(NAME, () -> OF_TEST);
        }
    }

    @SpringJUnitConfig(WithRegistrar.Beans.class)
    static class WithRegistrar extends Unchanged {
        static class Beans {
            @Bean
            DynamicPropertyRegistrar registrar() {
                return properties -> properties.add(NAME, () -> OF_TEST);
            }
        }
    }

    @SpringJUnitConfig(WithOtherRegistrar.Beans.class)
    static class WithOtherRegistrar extends Unchanged {
        static class Beans {
            @Bean
            DynamicPropertyRegistrar registrar() {
                return properties -> properties.add("other", () -> OF_TEST);
            }
        }
    }
}
