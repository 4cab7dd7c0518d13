package brokerfromscratch.lab.explore;

import brokerfromscratch.lab.course.CataloguedMistake;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;

/**
 * A puzzle: one mistake of a lab, and the invariants of all mistakes to choose from.
 *
 * @param choices in random order, without duplicates
 */
record Diagnosis(CataloguedMistake mistake, List<String> choices) {
    /**
     * Returns the same puzzle for the same seed, and another bug for the next seed. Returns null if none of the mistakes can be
     * seen from outside.
     */
    static Diagnosis of(List<CataloguedMistake> catalogue, long seed) {
        var visible = catalogue.stream().filter(entry -> entry.mistake().evidence() != null).toList();
        if (visible.isEmpty()) {
            return null;
        }
        var random = new Random(seed);
        random.nextInt();                                     // the first random numbers of similar seeds are similar
        var chosen = visible.get(Math.floorMod(seed, visible.size()));
        var choices = new ArrayList<>(catalogue.stream().map(entry -> entry.mistake().breaks()).distinct().toList());
        Collections.shuffle(choices, random);
        return new Diagnosis(chosen, List.copyOf(choices));
    }

    /** The number of the right answer, from 1. */
    int right() {
        return choices.indexOf(mistake.mistake().breaks()) + 1;
    }
}
