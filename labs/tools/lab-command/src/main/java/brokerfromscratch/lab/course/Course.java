package brokerfromscratch.lab.course;

import brokerfromscratch.lab.LabException;
import brokerfromscratch.lab.OperatingSystem;
import brokerfromscratch.lab.Repository;
import brokerfromscratch.lab.WrongUse;
import brokerfromscratch.lab.project.Pace;
import brokerfromscratch.lab.steps.YamlFile;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** All labs in teaching order, including planned ones, and the routes through them. They are listed in {@code course.yaml}. */
public final class Course {
    /** The name for the whole course, where that of a route can stand. */
    public static final String NO_ROUTE = "all";

    /** The large broker's first lab: it needs no other lab, and no knowledge of networks. */
    private static final String FIRST_LAB = "02";

    private final List<Route> routes;
    private final OwnBrokerProject ownBroker;
    private final List<Part> parts = new ArrayList<>();
    private final List<LayerLab> layerLabs = new ArrayList<>();
    private final List<OwnBrokerLab> ownBrokerLabs = new ArrayList<>();
    private final List<ExerciseLab> exercises;

    /** @param title as in "One partition on disk" */
    public record Part(String title, List<CourseLab> labs) {}

    /** The key under which a lab is listed decides its kind. Its number does not matter. */
    private record PartRow(String title, List<CourseLab.Row> labs, List<CourseLab.Row> ownBroker) {
        PartRow {
            labs = Objects.requireNonNullElse(labs, List.of());
            ownBroker = Objects.requireNonNullElse(ownBroker, List.of());
        }
    }

    private record Table(List<Route> routes, List<PartRow> parts, List<CourseLab.Row> exercises) {}

    private Course(Repository repository, Table table) {
        routes = table.routes();
        ownBroker = new OwnBrokerProject(repository);
        exercises = Stream.ofNullable(table.exercises()).flatMap(List::stream).map(row -> new ExerciseLab(repository, row))
            .toList();
        for (var part : table.parts()) {
            var layers = part.labs().stream().map(row -> new LayerLab(repository, row)).toList();
            var own = part.ownBroker().stream().map(row -> new OwnBrokerLab(repository, row, ownBroker)).toList();
            layerLabs.addAll(layers);
            ownBrokerLabs.addAll(own);
            parts.add(new Part(part.title(), Stream.<CourseLab>concat(layers.stream(), own.stream()).toList()));
        }
    }

    public static Course of(Repository repository) {
        try (var table = Course.class.getResourceAsStream("course.yaml")) {
            return of(repository, table);
        } catch (IOException e) {
            throw new IllegalStateException("broken invariant: this jar has a course.yaml that can be read", e);
        }
    }

    /** The same with another {@code course.yaml}. */
    public static Course of(Repository repository, InputStream table) throws IOException {
        return new Course(repository, YamlFile.read(table, Table.class));
    }

    /** Returns the first step that we recommend to a newcomer. The README and the book use the same words. */
    public static String firstStep() {
        return howToBegin("--tasks", OwnBrokerLab.IDE_FOLDER);
    }

    /** @param what a lab, or another argument of {@code lab start} */
    public static String howToBegin(String what) {
        return howToBegin(what, what.matches("3[1-8]") ? OwnBrokerLab.IDE_FOLDER : "the labs folder");
    }

    private static String howToBegin(String what, String folder) {
        return "run %s start %s, and open %s in your IDE".formatted(OperatingSystem.labCommand(), what, folder);
    }

    /**
     * Returns true for somebody who has chosen no route, solved nothing, and not begun the small broker. Opening a lab of the
     * large broker doesn't end that, because its number may have been a guess.
     */
    boolean isNewcomer(Progress progress) {
        return progress.route().isEmpty() && !progress.hasSolvedStep() && canBeginTasks();
    }

    /** Returns true if the next thing to start is the small broker's first task. */
    public boolean beginsWithTasks(Progress progress) {
        return isNewcomer(progress) || route(progress).filter(Route::isFromScratch).isPresent() && canBeginTasks();
    }

    /** Returns true if the learner has chosen a route through the large broker, and isn't just on one by default. */
    public boolean hasChosenLargeBroker(Progress progress) {
        return progress.route().isPresent() && route(progress).filter(route -> !route.isFromScratch()).isPresent();
    }

    private boolean canBeginTasks() {
        return ownBrokerLabs.stream().anyMatch(CourseLab::exists) && ownBroker.isUnbegun()
            && Objects.requireNonNullElse(ownBroker.record().pace(), Pace.TASKS) == Pace.TASKS;
    }

    /** Returns the route on which their first lab puts a learner. The first route needs no choice, and ends if they leave it. */
    public Optional<Route> routeChosenBy(String lab, Progress progress) {
        return routes.stream().filter(route -> route.labs().contains(lab)).findFirst()
            .filter(route -> route != routes.get(0) && progress.isUndecided());
    }

    /** Returns {@code lab 13}, or {@code labs 13, 15 and 17}. */
    public static String inWords(Collection<String> labs) {
        return (labs.size() == 1 ? "lab " : "labs ") + String.join(", ", labs).replaceFirst(", (\\d+)$", " and $1");
    }

    public List<Route> routes() {
        return List.copyOf(routes);
    }

    /**
     * Returns the route that the learner is on; empty for the whole course. Without a choice, it is the first route, until the
     * learner begins the course beside it, or finishes a lab there. So somebody who follows the book is not sent elsewhere.
     */
    public Optional<Route> route(Progress progress) {
        if (progress.route().isPresent()) {
            return routes.stream().filter(route -> route.name().equals(progress.route().get())).findFirst()
                .map(route -> route.asTaken(progress));
        }
        var first = routes.get(0);
        var worked = progress.editions().keySet().stream().filter(lab -> progress.lab(lab).hasResults());
        var all = Stream.concat(worked, progress.current().stream()).toList();
        var isBegun = all.stream().anyMatch(first.labs()::contains);
        var isLeft = all.stream().anyMatch(lab -> !first.labs().contains(lab) && (!isBegun || progress.lab(lab).isFinished()));
        return isLeft ? Optional.empty() : Optional.of(first);
    }

    /** Returns the parts in the book's order, which begins with the small broker. */
    public List<Part> parts() {
        return parts.stream().sorted(Comparator.comparing(part -> !part.labs().equals(ownBrokerLabs))).toList();
    }

    public List<CourseLab> labs() {
        return parts.stream().flatMap(part -> part.labs.stream()).toList();
    }

    /** Returns the workshops' exercises. They belong to no part and no route, so no lab leads to them. */
    public List<ExerciseLab> exercises() {
        return exercises;
    }

    public List<CourseLab> labsAndExercises() {
        return Stream.concat(labs().stream(), exercises.stream()).toList();
    }

    public List<LayerLab> layerLabs() {
        return List.copyOf(layerLabs);
    }

    public List<OwnBrokerLab> ownBrokerLabs() {
        return List.copyOf(ownBrokerLabs);
    }

    public OwnBrokerLab ownBrokerLab(int number) {
        return (OwnBrokerLab) lab(String.valueOf(number));
    }

    public OwnBrokerProject ownBroker() {
        return ownBroker;
    }

    /** Returns those of some labs that these words name, in the order of the words. */
    public <T extends CourseLab> List<T> named(List<String> typed, List<T> among) {
        return typed.stream().map(this::lab).flatMap(lab -> among.stream().filter(lab::equals)).toList();
    }

    /** Returns the lab for {@code 2}, {@code 02}, {@code segments} or {@code 02-segments}. It may be only planned. */
    public CourseLab lab(String typed) {
        return find(typed)
            .orElseThrow(() -> new WrongUse("there is no lab '%s'. To list them: %s --all"
                .formatted(typed, OperatingSystem.labCommand())));
    }

    /** The same for a word that may mean something else. */
    public Optional<CourseLab> find(String typed) {
        var word = typed.toLowerCase(Locale.ROOT);
        var wanted = word.matches("\\d") ? "0" + word : word;
        return labsAndExercises().stream().filter(lab -> List.of(lab.lab(), lab.name(), lab.folder()).contains(wanted))
            .findFirst();
    }

    /** Returns the named lab. Without a name, it is the lab of the current directory, or else the one that was started last. */
    public CourseLab labOrCurrent(String typedOrNull, Progress progress) {
        if (typedOrNull != null) {
            return lab(typedOrNull);
        }
        return labOfFolder(Path.of("").toAbsolutePath()).or(() -> progress.current().map(this::lab))
            .orElseThrow(() -> new LabException("no lab is in progress. Name one, or start one: %s start %s"
                .formatted(OperatingSystem.labCommand(), beginsWithTasks(progress) ? "--tasks" : recommended(progress))));
    }

    /** Returns the lab that {@code lab start} opens if the next step is no lab. The small broker follows a route. */
    public String recommended(Progress progress) {
        var onRoute = route(progress).flatMap(route -> firstOpen(route.labs(), "", progress).or(() -> afterRoute(progress))
            .or(() -> firstOpen(Route.labsOf(route.offersAhead(progress)), "", progress))
            .or(() -> firstOpen(route.laterLabs(), "", progress)));
        return onRoute.or(() -> firstOpen(numbers(labs()), "", progress)).orElse(FIRST_LAB);
    }

    /** Returns the small broker's first lab that is not finished. */
    public Optional<String> afterRoute(Progress progress) {
        return firstOpen(numbers(ownBrokerLabs), "", progress);
    }

    /**
     * Returns the next lab that is not finished: on the learner's route, or else in the order of the course. The small broker
     * is never interrupted. Empty if the route's end comes next: {@code done} has completed the route, the route offers it after
     * its end, or only its finale is left.
     */
    public Optional<String> next(String done, Progress progress) {
        var own = numbers(ownBrokerLabs);
        var route = route(progress).map(Route::labs).orElse(List.of());
        var onRoute = firstOpen(own.contains(done) ? own.subList(own.indexOf(done), own.size()) : List.of(), done, progress)
            .or(() -> firstOpen(route, done, progress));
        var isFinaleLeft = route(progress).filter(chosen -> chosen.isFinished(progress) && !chosen.isFinalePassed(progress))
            .isPresent();
        var isOfRoute = route.contains(done) || route(progress).filter(chosen -> chosen.laterLabs().contains(done)).isPresent();
        return isOfRoute || isFinaleLeft ? onRoute : onRoute.or(() -> firstOpen(numbers(labs()), done, progress));
    }

    /** Searches after {@code done}, and then among the labs that the learner has left out. */
    private Optional<String> firstOpen(List<String> order, String done, Progress progress) {
        return Stream.concat(order.stream().skip(order.indexOf(done) + 1L), order.stream())
            .filter(lab -> lab(lab).exists() && !progress.lab(lab).isFinished()).findFirst();
    }

    private static List<String> numbers(List<? extends CourseLab> labs) {
        return labs.stream().map(CourseLab::lab).toList();
    }

    /** The labs of the small broker have no folders of their own. */
    private Optional<CourseLab> labOfFolder(Path folder) {
        return Stream.<CourseLab>concat(layerLabs.stream(), exercises.stream())
            .filter(lab -> folder.startsWith(lab.home()) || folder.startsWith(lab.solution())).findFirst();
    }

    /** {@code 00-event-loop, 01-records}. */
    public String existing() {
        var names = labs().stream().filter(CourseLab::exists).map(CourseLab::folder).collect(Collectors.joining(", "));
        return names.isEmpty() ? "none yet" : names;
    }
}
