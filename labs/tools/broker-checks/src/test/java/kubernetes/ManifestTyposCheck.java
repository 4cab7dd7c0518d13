package kubernetes;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import brokerfromscratch.testkit.check.UnreadableFile;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@DisplayName("In lab 26, the manifest")
class ManifestTyposCheck {
    @ParameterizedTest
    @ValueSource(strings = {"", "kind: Service\nspec", "kind: [Service", "kind: Service\n\tspec:", "kind: Servic",
        "kind: Service\nspec: {{name}}", "kind: StatefulSet\nlivenessProbe:", "metadata: {namespace: ships-}"})
    @DisplayName("is unreadable after a typo that fails the checks of all steps")
    void unreadable(String text) {
        assertThatThrownBy(() -> new Manifest(text)).isInstanceOf(UnreadableFile.class).hasMessageStartingWith(Manifest.FILE);
    }

    @Test
    @DisplayName("is readable with a wrong value, which fails only the checks of its step")
    void wrongValue() {
        var manifest = new Manifest("kind: PodDisruptionBudget\nspec: {maxUnavailable: one}");

        assertThatThrownBy(() -> FieldValues.requireOneLimit(manifest.budget().get("spec")))
            .isExactlyInstanceOf(AssertionError.class).hasMessageStartingWith(Manifest.FILE + ":2: ");
    }
}
