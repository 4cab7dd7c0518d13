package brokerfromscratch.testkit.shell;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.net.ConnectException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse.BodyHandlers;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;

@DisplayName("The console of lab jshell")
@Tag("by-name")
@EnabledIfSystemProperty(named = "console.all", matches = ".*", disabledReason = "it needs the console's jar")
class ConsoleCommandsTest {
    @AfterEach
    void close() {
        ShellCommands.close();
        ShellCommands.printTo(System.out);
    }

    @Test
    @Timeout(300)
    @DisplayName("shows this very cluster, and ends with it")
    void showsThisCluster() throws Exception {
        System.setProperty("java.awt.headless", "true");
        var said = new ByteArrayOutputStream();
        ShellCommands.printTo(new PrintStream(said, true, UTF_8));
        ShellCommands.cluster(1);
        ConsoleCommands.console();

        var page = said.toString(UTF_8).replaceFirst("(?s).* is at (\\S+).*", "$1");
        var events = HttpRequest.newBuilder(URI.create(page).resolve("/changes")).header("Accept", "text/event-stream").build();
        var address = ShellCommands.cluster().bootstrapServers();
        try (var lines = HttpClient.newHttpClient().send(events, BodyHandlers.ofLines()).body()) {
            assertThat(lines.anyMatch(line -> line.contains(address))).isTrue();
        }
        ShellCommands.close();
        assertThatThrownBy(() -> HttpClient.newHttpClient().send(events, BodyHandlers.discarding()))
            .isInstanceOf(ConnectException.class);
    }
}
