package brokerfromscratch.testkit.shell;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@DisplayName("A learner's broker in JShell")
class OwnBrokerMainTest {
    static class Classic {
        public static void main(String... arguments) {
            throw new IllegalStateException(arguments[0]);
        }
    }

    static class Instance {
        void main() {
            throw new AssertionError("java prefers the method with a parameter");
        }

        void main(String[] arguments) {
            throw new IllegalStateException(arguments[0]);
        }
    }

    static class Inherited extends Instance {}

    static class WithoutParameter {
        void main() {
            throw new IllegalStateException("one.properties");
        }
    }

    @ParameterizedTest
    @ValueSource(classes = {Classic.class, Instance.class, Inherited.class, WithoutParameter.class})
    @DisplayName("starts with any main method that java accepts, whose exception arrives unwrapped")
    void launches(Class<?> program) {
        assertThatThrownBy(() -> OwnBrokerMain.launch(program, new String[] {"one.properties"}))
            .isInstanceOf(IllegalStateException.class).hasMessage("one.properties");
    }
}
