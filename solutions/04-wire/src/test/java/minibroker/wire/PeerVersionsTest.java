package minibroker.wire;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.stream.Stream;
import org.apache.kafka.common.protocol.ApiKeys;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

@DisplayName("The version of a request between brokers")
class PeerVersionsTest {
    static Stream<ApiKeys> requests() {
        return PeerVersions.VERSIONS.keySet().stream();
    }

    @ParameterizedTest
    @MethodSource("requests")
    @DisplayName("is one that the last release accepts, on each listener that has the request")
    void lastRelease(ApiKeys api) throws IOException {
        try (var table = getClass().getResourceAsStream("/last-release-versions.csv")) {
            var rows = new String(table.readAllBytes(), UTF_8).lines().map(line -> line.split(","));

            assertThat(rows.filter(row -> row[0].equals(api.name))).isNotEmpty().allSatisfy(row ->
                    assertThat(PeerVersions.of(api)).isBetween(Short.valueOf(row[1]), Short.valueOf(row[2])));
        }
    }

    @ParameterizedTest
    @MethodSource("requests")
    @DisplayName("is one that this release accepts")
    void thisRelease(ApiKeys api) {
        assertThat(PeerVersions.of(api)).isBetween(api.oldestVersion(), api.latestVersion(false));
    }
}
