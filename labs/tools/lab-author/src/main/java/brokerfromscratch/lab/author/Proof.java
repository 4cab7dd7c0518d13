package brokerfromscratch.lab.author;

import java.util.List;
import java.util.stream.Collectors;

/**
 * A statement about a lab, and the evidence against it.
 *
 * @param against lines with the evidence; empty if the statement is true
 */
record Proof(String sentence, List<String> against) {
    Proof {
        against = List.copyOf(against);
    }

    boolean holds() {
        return against.isEmpty();
    }

    /** Returns the verdict, and below it the evidence. */
    String inWords() {
        return "  %-6s %s".formatted(holds() ? "holds" : "FAILS", sentence)
            + against.stream().map(line -> System.lineSeparator() + "           " + line).collect(Collectors.joining());
    }
}
