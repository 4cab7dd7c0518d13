package brokerfromscratch.recording;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@DisplayName("A recording of outages")
class OutagesTest {
    @Test
    @DisplayName("shows at each step what has happened so far, and nothing later")
    void soFar() {
        var outages = new Outages();
        outages.add("Two nodes start.", List.of(Outages.RUNS, Outages.RUNS), 10);
        outages.add("Node 2 is killed.", List.of(Outages.RUNS, "killed"), 25);

        assertThat(outages.run().svg(0)).contains(">10 readings").doesNotContain("killed", "lost");
        assertThat(outages.run().svg(1)).contains(">25 readings", "node 2: killed", "promised lost");
    }
}
