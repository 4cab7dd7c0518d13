package brokerfromscratch.lab;

import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static org.assertj.core.api.Assertions.assertThat;

import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.domain.JavaPackage;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import com.tngtech.archunit.core.importer.ImportOption;
import java.util.List;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@DisplayName("The packages of the lab command")
class PackagesTest {
    private static final String ROOT = "brokerfromscratch.lab";
    private static final String CLASS = ROOT + ".classroom";

    /** From the bottom; {@code package-info} of the first one describes them. */
    private static final List<String> LAYERS = List.of(ROOT, ROOT + ".steps", ROOT + ".marks", ROOT + ".pieces",
        ROOT + ".project", ROOT + ".slips", ROOT + ".check", ROOT + ".rules",
        ROOT + ".course", ROOT + ".tasks", ROOT + ".screen", ROOT + ".demo", ROOT + ".sites", ROOT + ".explore",
        ROOT + ".learner", ROOT + ".publish", CLASS + ".common", CLASS + ".platforms", CLASS + ".collecting",
        CLASS + ".running", CLASS + ".deciding", CLASS + ".book", CLASS + ".showing", CLASS, ROOT + ".pages", ROOT + ".main");

    private static final JavaClasses ALL = new ClassFileImporter()
        .withImportOption(ImportOption.Predefined.DO_NOT_INCLUDE_TESTS).importPackages(ROOT);

    @Test
    @DisplayName("are layers: each one knows only those below it")
    void layers() {
        for (int layer = 0; layer < LAYERS.size() - 1; layer++) {
            var above = LAYERS.subList(layer + 1, LAYERS.size()).toArray(String[]::new);
            noClasses().that().resideInAPackage(LAYERS.get(layer))
                .should().dependOnClassesThat().resideInAnyPackage(above).check(ALL);
        }
    }

    @Test
    @DisplayName("are all named here, or no rule would bind their classes")
    void named() {
        assertThat(ALL.getPackage(ROOT).getSubpackagesInTree()).extracting(JavaPackage::getName)
            .containsExactlyInAnyOrderElementsOf(LAYERS.subList(1, LAYERS.size()));
    }
}
