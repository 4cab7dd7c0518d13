package ministreams;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@DisplayName("A topology")
class TopologyTest {
    private final Topology chain = new Topology("app", "in");

    @Test
    @DisplayName("is cut at each groupBy")
    void isCut() {
        var parts = chain.groupBy((key, value) -> value).count("a").groupBy((key, value) -> value).count("b").to("out").parts();
        assertThat(parts).map(part -> part.source() + " " + part.changelog() + " " + part.sink()).containsExactly(
                "in null app-0-repartition", "app-0-repartition app-a-changelog app-1-repartition",
                "app-1-repartition app-b-changelog out");
    }

    @Test
    @DisplayName("is rejected without an output, or with two stores in one task")
    void isRejected() {
        assertThatThrownBy(chain.count("a")::parts).hasMessageContaining("must end with to(topic)");
        assertThatThrownBy(() -> chain.count("b")).hasMessageContaining("only one store");
    }
}
