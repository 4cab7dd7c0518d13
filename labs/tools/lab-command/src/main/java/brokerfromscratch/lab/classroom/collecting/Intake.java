package brokerfromscratch.lab.classroom.collecting;

import brokerfromscratch.lab.classroom.platforms.Moodle;
import brokerfromscratch.lab.classroom.platforms.Roster;
import brokerfromscratch.lab.course.CourseLab;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * Separates the files that a run grades from those of other labs, because a folder may hold all weeks.
 *
 * @param wanted made for the graded lab, or for a later one as homework. Clones and loose files name no lab, so they are, too
 */
public record Intake(List<Submission> wanted, List<Submission> others) {

    /**
     * @param found the submissions of each file, folder or download
     * @param only  the lab to grade; null for all
     */
    public static Intake of(List<List<Submission>> found, CourseLab only, boolean withHomework, Roster roster) {
        var intake = new Intake(new ArrayList<>(), new ArrayList<>());
        Predicate<Submission> isOther = each -> only != null && isForOtherLab(each, only, withHomework);
        for (var together : found) {
            var hide = together.stream().collect(Collectors.groupingBy(Submission::madeFor, Collectors.mapping(Submission::sender,
                Collectors.collectingAndThen(Collectors.toList(), senders -> Moodle.hidingNames(senders, roster)))));
            // An unreadable file in another week's download isn't a failure in this lab.
            var isOtherWeek = together.stream().anyMatch(isOther)
                && together.stream().allMatch(isOther.or(each -> each.rejection() != null && each.madeFor().isEmpty()));
            together.stream().map(each -> each.from(hide.get(each.madeFor()).apply(each.sender()), each.file()))
                .forEach(each -> (isOtherWeek || isOther.test(each) ? intake.others : intake.wanted).add(each));
        }
        return intake;
    }

    private static boolean isForOtherLab(Submission file, CourseLab graded, boolean withHomework) {
        if (file.madeFor().isEmpty()) {
            return !file.elsewhere().isEmpty();
        }
        var order = file.madeFor().get().compareTo(graded.lab());
        var isHomework = withHomework && order > 0 && file.rejection() == null;
        return order != 0 && !isHomework;
    }

    /** Returns true if all files that name a lab name another one, as after a slip in the command. */
    public boolean isForOtherLabs() {
        return !others.isEmpty() && wanted.stream().allMatch(each -> each.rejection() != null && each.madeFor().isEmpty());
    }
}
