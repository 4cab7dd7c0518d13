package brokerfromscratch.lab.check;

import brokerfromscratch.lab.OperatingSystem;
import java.util.regex.Pattern;

/** Writes one check that hasn't passed into a report: what happened, its rule, and where to get help. */
record CheckText(LabReport report, Requirements page, boolean unfolds, ReportLines lines) {
    static final int PRINTED_LINES = 20;

    /** Begins the message if a YAML file cannot be read. No requirement was checked then. */
    private static final Pattern UNREADABLE = Pattern.compile("\\S+\\.yaml:\\d+: ");

    void inFull(CheckResult check) {
        whatHappened(check);
        if (check.failed()) {
            lines.labelled("check      ", check.name());
        }
        help(check);
    }

    void whatHappened(CheckResult check) {
        var showsTitle = unfolds ? !check.breaksAnother() : page.showsTitleOf(check);
        lines.heading(kindOf(check) + (showsTitle ? check.title() : report.lab().step(check.step()).title()));
        if (check.status() == Status.TODO) {
            lines.add("  not written yet: " + check.message());
        } else {
            failure(check);
        }
        var showsRule = unfolds || page.showsRuleOf(check);
        if (showsRule && !UNREADABLE.matcher(check.message()).lookingAt()) {
            page.words(check.broken()).ifPresent(words -> lines.wrapped("rule       ", "You must " + words + "."));
        }
        printed(check);
    }

    private static String kindOf(CheckResult check) {
        if (check.isMoment()) {
            return check.isOfEarlierLab() ? "" : "The moment  ";
        }
        return (check.isReview() ? "Code review of step " : "Step ") + check.step() + "  ";
    }

    void failure(CheckResult check) {
        check.message().lines().limit(check.isRandom() ? Long.MAX_VALUE : PRINTED_LINES)
            .forEach(lines::indented);
        if (check.expected() != null) {
            lines.labelled("expected   ", check.expected());
            lines.labelled("got        ", check.got());
        }
        if (!check.suspicion().isEmpty()) {
            for (var line : check.suspicion().lines().toList()) {
                if (check.isRandom() && line.startsWith(" ")) {
                    lines.add("  " + line);                 // it is pasted, so it must stay one line
                } else {
                    lines.wrapped("", line);
                }
            }
        }
        var isSaid = check.where().size() == 1 && check.message().endsWith(check.where().get(0));
        lines.labelled("your code  ", isSaid ? "" : String.join("\n", check.where()));
    }

    void printed(CheckResult check) {
        if (report.isFromOutside()) {
            check.output().forEach(lines::indented);        // the last requests, which are its story
            return;
        }
        var shown = Math.min(check.output().size(), PRINTED_LINES);
        lines.labelled("printed    ", String.join("\n", check.output().subList(0, shown)));
        var unshown = check.unshown() + check.output().stream().skip(shown).mapToLong(line -> line.length() + 1).sum();
        if (unshown > 0) {
            lines.add("             ... and %,d more characters".formatted(unshown));
        }
    }

    private void help(CheckResult check) {
        if (!check.isMoment()) {
            var lab = report.lab();
            var step = lab.steps().stream().filter(each -> each.number() == check.step()).findFirst();
            step.filter(each -> check.status() == Status.TODO).ifPresent(each -> lines.add("  open       "
                + (check.where().isEmpty() ? each.file() : check.where().get(0))));
            lines.add("  stuck?     " + OperatingSystem.labCommand() + " hint " + lab.lab() + " " + check.step()
                + "     the book: " + OperatingSystem.labCommand() + " book " + lab.lab());
        }
    }
}
