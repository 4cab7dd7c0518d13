package brokerfromscratch.incidents.play;

import static org.assertj.core.api.Assertions.assertThat;

import brokerfromscratch.incidents.cases.Catalogue;
import brokerfromscratch.lab.Terminal;
import java.nio.file.Path;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** One incident with real brokers, for a release. {@code lab incident prove} tries all of them. */
@Tag("release")
class IncidentProofCheck {
    @Test
    @DisplayName("an incident is red at first, and green after a repair that destroys data, which the verdict names")
    void redThenGreen() throws Exception {
        var incident = Catalogue.named("santos").orElseThrow();
        var destructive = incident.repairs().get(incident.repairs().size() - 1);
        var proof = new Proof(Path.of("target/incident").toAbsolutePath(),
            Path.of("../../../mini-broker/target/mini-broker.jar").toAbsolutePath().normalize(), Terminal.into(System.out));

        assertThat(proof.of(incident, destructive, Long.getLong("seed", 1))).singleElement().asString().contains("was deleted");
    }
}
