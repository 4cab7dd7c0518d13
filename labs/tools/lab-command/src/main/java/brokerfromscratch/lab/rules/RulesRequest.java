package brokerfromscratch.lab.rules;

import java.io.Serializable;

/** What the process of the quick tests is asked to do. Paths are absolute, and class paths are joined as for {@code java}. */
sealed interface RulesRequest extends Serializable {
    /** The answer is {@code Compiled}, or {@code Stopped} with an error whose file is relative to {@code shownFrom}. */
    record Compile(String sources, String classPath, String output, String shownFrom) implements RulesRequest {}

    /** Loads the compiled tests. There is no answer, so JUnit can start while the program is being compiled. */
    record LoadTests(String classes) implements RulesRequest {}

    /** Loads a program in place of the previous one. The answer is {@code Found}. */
    record LoadProgram(String classPath) implements RulesRequest {}

    /** The answer is any number of {@code Printed}, and then {@code Tested}. */
    record Run(String id) implements RulesRequest {}
}
