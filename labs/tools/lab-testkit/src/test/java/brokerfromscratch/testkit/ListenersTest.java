package brokerfromscratch.testkit;

import static org.assertj.core.api.Assertions.assertThat;

import brokerfromscratch.testkit.check.UntestedTasks;
import java.util.ServiceLoader;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.platform.launcher.TestExecutionListener;

@DisplayName("With the test kit on its class path, JUnit")
class ListenersTest {
    @Test
    @DisplayName("finds the listener that reports untested tasks")
    void untestedTasks() {
        assertThat(ServiceLoader.load(TestExecutionListener.class)).hasAtLeastOneElementOfType(UntestedTasks.class);
    }
}
