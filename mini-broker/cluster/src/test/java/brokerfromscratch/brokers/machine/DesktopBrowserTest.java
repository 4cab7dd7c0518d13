package brokerfromscratch.brokers.machine;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@DisplayName("The browser")
class DesktopBrowserTest {
    private static final String URL = "http://127.0.0.1:8080/";

    @ParameterizedTest
    @CsvSource({"Linux, DISPLAY, xdg-open", "Linux, WAYLAND_DISPLAY, xdg-open", "Mac OS X, HOME, open",
        "Windows 11, PATH, rundll32"})
    @DisplayName("is opened by the program that the desktop has for that")
    void onDesktop(String system, String variable, String program) {
        assertThat(DesktopBrowser.command(URL, system, Map.of(variable, "set"))).contains(program).endsWith(URL);
    }

    @ParameterizedTest
    @CsvSource({"Linux, HOME", "Mac OS X, SSH_CONNECTION", "Windows Server 2025, CI"})
    @DisplayName("stays closed without a display, over SSH, and on a build server")
    void elsewhere(String system, String variable) {
        assertThat(DesktopBrowser.command(URL, system, Map.of(variable, "set"))).isEmpty();
    }
}
