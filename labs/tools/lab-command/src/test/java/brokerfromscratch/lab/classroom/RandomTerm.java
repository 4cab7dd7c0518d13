package brokerfromscratch.lab.classroom;

import brokerfromscratch.lab.tasks.TaskResult.State;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Three weeks of an invented class, made from a seed. It remembers who wrote each answer, so it knows the true marks without
 * reading a name or a file.
 */
final class RandomTerm {
    static final int WEEKS = 3;

    private static final List<String> NAMES = List.of("Ada Voss", "Bo Lind", "Cy Marr", "S\u00f8ren Holt", "Eli Ruiz", "Fay Orr");
    private static final List<String> TEAMS = List.of("Red", "Blue", "Green");

    final Setting setting;
    final List<Student> students = new ArrayList<>();
    final List<HandIn> handIns = new ArrayList<>();

    private final Random random;
    private final List<String> tasks;
    private final Set<Integer> weeksWithGap = new HashSet<>();
    private final Map<Student, Map<String, Answer>> projects = new HashMap<>();

    enum Kind { NO_ROSTER, LIST, TEAMS, CANVAS, MOODLE, WORKSHEET }

    /** Where the files lie, and whether they are all there before the first one is graded. */
    enum Layout { WEEKLY_FOLDERS, ONE_FOLDER, ONE_FOLDER_AT_THE_END }

    enum Twist { PAIRS, LATE_FILES, SECOND_TRIES, HOMEWORK, CHANGED_NAME, NAMESAKES, ACCENTS, LEAVER, BY_HAND, NO_OPTION }

    record Setting(Kind kind, Layout layout, Set<Twist> twists) {
        boolean has(Twist twist) {
            return twists.contains(twist);
        }
    }

    /**
     * @param names    one for each week
     * @param teams    the same
     * @param lastWeek after it, they are in no roster
     */
    record Student(int id, List<String> names, List<String> teams, int lastWeek) {
        String address() {
            return "s" + id + "@example.org";
        }

        @Override
        public String toString() {
            return names.get(0) + " (" + id + ")";
        }
    }

    /** @param authors who wrote it, if it's solved */
    record Answer(State state, Set<Student> authors) {
        static final Answer OPEN = new Answer(State.OPEN, Set.of());
    }

    /** @param people the first one sends it */
    record HandIn(int number, int week, List<Student> people, Map<String, Answer> answers, boolean isLate) {
        List<String> earnedBy(Student student, int lab) {
            return answers.keySet().stream().filter(task -> weekOf(task) == lab && answers.get(task).authors.contains(student))
                .toList();
        }
    }

    /** @param tasks the ids of those in labs 31 to 33 */
    RandomTerm(long seed, List<String> tasks) {
        this.tasks = tasks;
        random = new Random(new SplittableRandom(seed).nextLong());
        var kinds = Kind.values();
        setting = new Setting(kinds[Math.floorMod(seed, kinds.length)], Layout.values()[random.nextInt(Layout.values().length)],
            Stream.of(Twist.values()).filter(any -> random.nextBoolean()).collect(Collectors.toCollection(TreeSet::new)));
        enrol();
        IntStream.range(0, WEEKS).forEach(week -> groups(week).forEach(group -> work(week, group)));
    }

    static int weekOf(String task) {
        return Integer.parseInt(task.substring(0, 2)) - 31;
    }

    /** Moodle's export of grades can't tell namesakes apart, and without a roster, nothing links two names of one person. */
    private void enrol() {
        var names = new ArrayList<>(NAMES);
        if (setting.has(Twist.NAMESAKES) && setting.kind != Kind.MOODLE) {
            names.set(1, names.get(0));
        }
        if (setting.has(Twist.ACCENTS)) {
            names.set(2, "L\u00ea Dung");
            names.set(3, "L\u00ea D\u0169ng");
        }
        var seats = new ArrayList<List<String>>();
        for (int week = 0; week < WEEKS; week++) {
            seats.add(new ArrayList<>(Stream.concat(TEAMS.stream(), TEAMS.stream()).toList()));
            Collections.shuffle(seats.get(week), random);
        }
        for (int i = 0; i < names.size(); i++) {
            var seat = i;
            var later = i == 4 && setting.has(Twist.CHANGED_NAME) && setting.kind != Kind.NO_ROSTER ? "Eli Novak" : names.get(i);
            students.add(new Student(11 + i, List.of(names.get(i), later, later),
                seats.stream().map(week -> week.get(seat)).toList(), i == 5 && setting.has(Twist.LEAVER) ? 0 : WEEKS - 1));
        }
    }

    List<Student> enrolled(int week) {
        return students.stream().filter(student -> student.lastWeek >= week).toList();
    }

    boolean hasNamesake(Student student) {
        return students.stream().anyMatch(other -> other != student && other.names.get(0).equals(student.names.get(0)));
    }

    private List<List<Student>> groups(int week) {
        var left = new ArrayList<>(enrolled(week));
        if (setting.kind == Kind.TEAMS) {
            return List.copyOf(left.stream().collect(Collectors.groupingBy(student -> student.teams.get(week), TreeMap::new,
                Collectors.toList())).values());
        }
        Collections.shuffle(left, random);
        var groups = new ArrayList<List<Student>>();
        while (!left.isEmpty()) {
            var group = left.subList(0, setting.has(Twist.PAIRS) && left.size() > 1 && random.nextBoolean() ? 2 : 1);
            groups.add(List.copyOf(group));
            group.clear();
        }
        return groups;
    }

    /** A group begins with the best of its members' answers. Now and then, one misses a week or is late, but never all. */
    private void work(int week, List<Student> group) {
        var isFirst = handIns.stream().noneMatch(each -> each.week == week);
        if (!isFirst && random.nextInt(10) == 0 && mayMiss(week, group)) {
            return;
        }
        var answers = new LinkedHashMap<String, Answer>();
        tasks.stream().filter(task -> weekOf(task) <= week).forEach(task -> answers.put(task, group.stream()
            .map(student -> projects.getOrDefault(student, Map.of()).getOrDefault(task, Answer.OPEN))
            .reduce(RandomTerm::merged).orElseThrow()));
        var tries = setting.has(Twist.SECOND_TRIES) && setting.kind != Kind.NO_ROSTER && random.nextInt(3) == 0 ? 2 : 1;
        for (int i = 1; i <= tries; i++) {
            answers.replaceAll((task, answer) -> answer.state == State.SOLVED ? answer : attempt(group));
            var isLate = !isFirst && i == tries && week < WEEKS - 1
                && setting.has(Twist.LATE_FILES) && random.nextInt(3) == 0;
            handIns.add(new HandIn(handIns.size() + 1, week, group, new LinkedHashMap<>(answers), isLate));
        }
        group.forEach(student -> projects.put(student, answers));
    }

    /** If all files come at once and most people lack a week, nobody can tell those who have missed one from those ahead. */
    private boolean mayMiss(int week, List<Student> group) {
        return setting.layout != Layout.ONE_FOLDER_AT_THE_END
            || (group.size() == 1 || setting.kind == Kind.TEAMS) && weeksWithGap.add(week);
    }

    private static Answer merged(Answer one, Answer other) {
        return one.state != State.SOLVED ? other
            : new Answer(State.SOLVED, Stream.concat(one.authors.stream(), other.authors.stream()).collect(Collectors.toSet()));
    }

    private Answer attempt(List<Student> group) {
        var state = List.of(State.SOLVED, State.SOLVED, State.OPEN, State.FAILING, State.FILLED_IN_BY_US).get(random.nextInt(5));
        return new Answer(state, state == State.SOLVED ? Set.copyOf(group) : Set.of());
    }

    int choose(int bound) {
        return random.nextInt(bound);
    }
}
