package brokerfromscratch.lab.author;

import java.util.List;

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
}
