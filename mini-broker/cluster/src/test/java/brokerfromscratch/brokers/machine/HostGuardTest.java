package brokerfromscratch.brokers.machine;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@DisplayName("The guard of the local web servers")
class HostGuardTest {
    @ParameterizedTest
    @CsvSource(textBlock = """
        localhost:1234,   ,                        true
        box.example:80,   http://box.example:80,   true
        dev.example:8443, https://dev.example:8443, true
        localhost:8090,   https://box.example,     true
        ,                 ,                        false
        '',               ,                        false
        a.box.example,    ,                        false
        other.example,    http://other.example,    false
        localhost:8090,   http://localhost:3000,   false
        box.example:8090, http://box.example:3000, false
        """)
    @DisplayName("allows the pages of a loopback name or a forwarded name, and no others")
    void allows(String host, String origin, boolean isAllowed) {
        assertThat(new HostGuard("Box.example,, https://dev.example:8443/").allows(host, origin)).isEqualTo(isAllowed);
    }
}
