package brokerfromscratch.lab.classroom;

import brokerfromscratch.lab.tasks.TaskResult;
import brokerfromscratch.lab.tasks.TaskResult.State;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.SplittableRandom;
import java.util.stream.IntStream;

/** A made-up class and its files for labs 31 to 33, from a seed. Nobody is kept from missing a lab, or from getting worse. */
final class RandomTerm {
    static final int WEEKS = 3;

    private static final List<String> NAMES = List.of("Ada Voss", "Bo Lind", "Cy Marr", "S\u00f8ren Holt", "Eli Ruiz", "Fay Orr",
        "Gus Kern");
    private static final List<String> TEAMS = List.of("Red", "Blue", "Green", "Red", "Blue", "Green");

    final Kind kind;
    final boolean hasOneFolder;
    final List<Student> students = new ArrayList<>();
    final List<HandIn> handIns = new ArrayList<>();
    final Random random;

    enum Kind { NO_ROSTER, LIST, TEAMS, CANVAS, MOODLE, WORKSHEET }

    /**
     * @param names one for each week
     * @param teams the same
     */
    record Student(int id, List<String> names, List<String> teams, int firstWeek, int lastWeek) {
        String address() {
            return "s" + id + "@example.org";
        }

        @Override
        public String toString() {
            return names.get(0) + " (" + id + ")";
        }
    }

    /**
     * @param lab    from 0
     * @param people the first one sends it
     * @param states of all tasks up to its lab
     */
    record HandIn(int number, int lab, List<Student> people, List<State> states) {
        String team() {
            return people.getFirst().teams().get(lab);
        }
    }

    RandomTerm(long seed) {
        random = new Random(new SplittableRandom(seed).nextLong());
        kind = Kind.values()[Math.floorMod(seed, Kind.values().length)];
        hasOneFolder = random.nextBoolean();
        enrol();
        IntStream.range(0, WEEKS).forEach(lab -> IntStream.range(0, 2).forEach(_ -> work(lab)));
    }

    /** The last but one drops out after a week, and the last takes that seat. Without a roster, nothing links two names. */
    private void enrol() {
        var names = new ArrayList<>(NAMES);
        if (random.nextBoolean()) {
            names.set(1, names.get(0));
        }
        if (random.nextBoolean()) {
            names.set(2, "S\u00f6ren Holt");
        }
        var seats = IntStream.range(0, WEEKS).mapToObj(_ -> new ArrayList<>(TEAMS)).toList();
        seats.forEach(week -> Collections.shuffle(week, random));
        for (int i = 0; i < names.size(); i++) {
            var seat = Math.min(i, TEAMS.size() - 1);
            var later = i == 4 && kind != Kind.NO_ROSTER ? "Eli Novak" : names.get(i);
            students.add(new Student(11 + i, List.of(names.get(i), later, later),
                seats.stream().map(week -> week.get(seat)).toList(), i == 6 ? 1 : 0, i == 5 ? 0 : WEEKS - 1));
        }
    }

    List<Student> enrolled(int week) {
        return students.stream().filter(student -> student.firstWeek <= week && week <= student.lastWeek).toList();
    }

    boolean hasNamesake(Student student) {
        return students.stream().anyMatch(other -> other != student && other.names.get(0).equals(student.names.get(0)));
    }

    /** Pairs form anew for each round, even within one lab. */
    private void work(int lab) {
        var left = new ArrayList<>(students);
        Collections.shuffle(left, random);
        while (!left.isEmpty()) {
            var group = left.subList(0, left.size() > 1 && random.nextInt(3) == 0 ? 2 : 1);
            if (random.nextBoolean()) {
                handIns.add(new HandIn(handIns.size() + 1, lab, List.copyOf(group), Instructor.TASKS.stream()
                    .filter(task -> labOf(task) <= lab)
                    .map(_ -> any(List.of(State.SOLVED, State.SOLVED, State.OPEN, State.FAILING, State.FILLED_IN_BY_US)))
                    .toList()));
            }
            group.clear();
        }
    }

    static int labOf(TaskResult task) {
        return Integer.parseInt(task.lab()) - 31;
    }

    <T> T any(List<T> choices) {
        return choices.get(random.nextInt(choices.size()));
    }
}
