package minibroker;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.util.ArrayList;
import minibroker.simulator.Simulation;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@DisplayName("A step of the start")
class StepsTest {
    @Test
    @DisplayName("that fails after a wait ends the event loop, and not only the handler that has continued it")
    void lateFailure() {
        var simulation = new Simulation(1);
        var waiting = new ArrayList<Runnable>();
        var done = new ArrayList<String>();
        simulation.addNode("broker").boot(node -> new Steps(node.loop()).run(() -> done.add("first")).await(waiting::add)
                .run(() -> {
                    throw new IOException("address in use");
                }).run(() -> done.add("last")).begin());

        waiting.get(0).run();

        assertThatThrownBy(() -> simulation.runFor(1)).hasMessageContaining("address in use");
        assertThat(done).containsExactly("first");
    }
}
