package brokerfromscratch.lab.check;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The checks of a lab in the order in which they run: core steps, other steps, the moment. In each step, the requirements come
 * before the code review; in each class, the order is that of the source.
 */
final class CheckPlan {
    private static final Pattern METHOD = Pattern.compile("(@Override\\s+)?(?:\\w+ )?\\bvoid\\s+(\\w+)\\s*\\(");

    /** Labs 31 to 38 have their checks in one folder, with a package for each lab. */
    private static final Pattern OF_LAB = Pattern.compile(".*\\.checks\\.lab(\\d\\d)\\.\\w+");

    private final List<CheckClass> classes;

    /**
     * The requirements in one class of checks, or its code review.
     *
     * @param methods all of the class, in the order of the source
     * @param checks  as not run
     * @param wanted  the methods that are to run
     */
    record CheckClass(Class<?> type, List<String> methods, List<CheckResult> checks, Set<String> wanted) {
        /** The same checks with the classes of another loader. */
        CheckClass in(ClassLoader loader) {
            try {
                return new CheckClass(Class.forName(type.getName(), false, loader), methods, checks, wanted);
            } catch (ClassNotFoundException e) {
                throw new IllegalStateException("broken invariant: all loaders have the same checks", e);
            }
        }

        CheckClass only(CheckResult check) {
            return new CheckClass(type, methods, checks, Set.of(check.method()));
        }

        boolean isMoment() {
            return checks.get(0).isMoment();
        }

        int step() {
            return checks.get(0).step();
        }

        /** True if these checks belong to the code review of the step. */
        boolean isReview() {
            return checks.get(0).isReview();
        }

        /** Separates the requirements from the code review, because the second runs only if all of the first have passed. */
        List<CheckClass> parts() {
            return checks.stream().collect(Collectors.partitioningBy(CheckResult::isReview)).values().stream()
                .filter(part -> !part.isEmpty()).map(part -> new CheckClass(type, methods, part,
                    part.stream().map(CheckResult::method).filter(wanted::contains).collect(Collectors.toSet()))).toList();
        }

        /** Returns each check as a class of its own, so that a run can end after any of them. */
        List<CheckClass> oneByOne() {
            return checks.stream().map(check -> new CheckClass(type, methods, List.of(check),
                wanted.contains(check.method()) ? Set.of(check.method()) : Set.of())).toList();
        }

        /** Returns where checks of an earlier lab stand: after all others, and in the order of the course. */
        private String placeInCourse() {
            return checks.get(0).isOfEarlierLab() ? checks.get(0).title().replaceFirst(":.*", "") : "";
        }

        CheckResult check(String method) {
            return checks.stream().filter(check -> check.method().equals(method)).findFirst().orElseThrow();
        }

        /** Its checks share a cluster, whose threads outlive each of them. */
        boolean sharesCluster() {
            return Arrays.stream(type.getAnnotations())
                .anyMatch(annotation -> annotation.annotationType().getSimpleName().equals("ClusterTest"));
        }
    }

    private CheckPlan(List<CheckClass> classes) {
        this.classes = classes;
    }

    static CheckPlan of(RunnerRequest request, ClassLoader loader, Set<String> classNames) {
        var calls = new CheckCalls(loader);
        var classes = new ArrayList<CheckClass>();
        for (var name : classNames) {
            if (request.judge().isOfChecks(name) && !name.contains("$")
                    && labOf(name, request).compareTo(request.lab().lab()) <= 0) {
                var checks = read(name, request, loader, calls);
                classes.addAll(request.judge().parts(checks));
            }
        }
        var steps = request.steps();
        classes.sort(Comparator.comparing(CheckClass::isMoment)
            .thenComparingInt(each -> steps.contains(each.step()) ? steps.indexOf(each.step()) : Integer.MAX_VALUE)
            .thenComparing(CheckClass::isReview).thenComparing(CheckClass::placeInCourse));
        return new CheckPlan(classes);
    }

    private static String labOf(String className, RunnerRequest request) {
        var ofLab = OF_LAB.matcher(className);
        return ofLab.matches() ? ofLab.group(1) : request.lab().lab();
    }

    private static CheckClass read(String name, RunnerRequest request, ClassLoader loader, CheckCalls calls) {
        try {
            var type = Class.forName(name, false, loader);
            var methods = methodsInSource(Path.of(request.checks()).resolve(name.replace('.', '/') + ".java"));
            var lab = labOf(name, request);
            var checks = calls.plan(type, methods).stream().map(check -> notRun(type, check))
                .map(check -> lab.equals(request.lab().lab()) ? check : check.fromLab(lab)).toList();
            var wanted = checks.stream().filter(check -> isWanted(check, request)).map(CheckResult::method)
                .collect(Collectors.toCollection(LinkedHashSet::new));
            return new CheckClass(type, checks.stream().map(CheckResult::method).toList(), checks, wanted);
        } catch (ClassNotFoundException e) {
            throw new IllegalStateException("broken invariant: " + name + " was compiled, so it can be loaded", e);
        }
    }

    private static List<String> methodsInSource(Path source) {
        try {
            // A fake in the same file can override a method that has the name of a check, such as close.
            return METHOD.matcher(Files.readString(source)).results().filter(found -> found.group(1) == null)
                .map(found -> found.group(2)).distinct().toList();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static CheckResult notRun(Class<?> type, Map<String, Object> check) {
        return CheckResult.planned(type.getSimpleName(), (String) check.get("method"), (String) check.get("title"),
            (String) check.get("must"), (Boolean) check.get("review"), (Integer) check.get("step"),
            (Boolean) check.get("moment"));
    }

    private static boolean isWanted(CheckResult check, RunnerRequest request) {
        return isChosen(check, request.only(), request.moment()) && request.judge().wants(check)
            && !request.over().contains(check.name());
    }

    static boolean isChosen(CheckResult check, Set<String> only, CheckJob.When moment) {
        if (check.isMoment() && moment == CheckJob.When.NEVER) {
            return false;
        }
        return only.isEmpty() || Stream.of(check.name(), check.className(), CheckJob.step(check.step())).anyMatch(only::contains);
    }

    /** The checks of all classes. */
    List<CheckResult> all() {
        return classes.stream().flatMap(each -> each.checks().stream()).toList();
    }

    /** The classes that have something to run. */
    List<CheckClass> classes() {
        return classes.stream().filter(each -> !each.wanted().isEmpty()).toList();
    }
}
