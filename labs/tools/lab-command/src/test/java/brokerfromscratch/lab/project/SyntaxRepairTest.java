package brokerfromscratch.lab.project;

import static org.assertj.core.api.Assertions.assertThat;

import brokerfromscratch.lab.pieces.ParsedFile;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@DisplayName("A method with a syntax error")
class SyntaxRepairTest {
    @ParameterizedTest
    @ValueSource(strings = {
        "return size()\n    }",
        "int a = 1;\n    return a\n    }",
        "if (a) {\n        } else if (b > size()) {\n            return 1;\n    }",
        "if (a) return 1; }\n        return 2;\n    }",
        "if (a) {\n        }\n        return 2;",
        "return switch (a) {\n            case Box(int size) -> {\n                yield size\n            }\n        };\n    }",
        "return \"one;\n    }"})
    @DisplayName("is found alone, whatever is wrong with its braces or its indentation")
    void alone(String body) {
        assertThat(repairOf(body).dropsOnlyOneMethod()).isTrue();
    }

    @ParameterizedTest
    @ValueSource(strings = {
        "return 1\n    }\n\n        private int helper() {\n            return 1;\n        }",
        "return 1\n    }\n\nMap<String, int[]> helper(int a,\n  int b) { return null }",
        "return 1\n    } int helper() { return 1; }",
        "return 1;\n\n        int helper() {\n            return 1;\n        }",
        "return 1\n    }\n        enum Kind { A }",
        "return 1\n      }\n\n        int count;",
        "if (a) {\n    }\n    int count;",
        "return 1\n    }\n\n        // my note"})
    @DisplayName("isn't alone if a helper, a field or a note follows it in an unusual layout")
    void notAlone(String body) {
        assertThat(repairOf(body).dropsOnlyOneMethod()).isFalse();
    }

    private static SyntaxRepair repairOf(String body) {
        return SyntaxRepair.of(ParsedFile.of("class A {\n\n    int task() {\n        " + body + "\n\n    void next() {}\n}\n"));
    }
}
