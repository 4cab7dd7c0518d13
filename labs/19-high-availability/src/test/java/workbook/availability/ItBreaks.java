package workbook.availability;

import brokerfromscratch.brokers.BrokerCleanup;
import brokerfromscratch.testkit.LabCommand;
import java.io.IOException;
import java.util.List;
import java.util.stream.Collectors;

/** {@code lab break 19}: lists the failures of the chapter, or plays the one that is named, or {@code all}. */
final class ItBreaks {
    private ItBreaks() {}

    /** The exit code is 0 if each setting has made a difference, 1 if one has not, and 2 if there is no such failure. */
    public static void main(String[] arguments) throws Exception {
        if (arguments.length == 0) {
            list();
            return;
        }
        var rows = Failures.ALL.stream().filter(row -> List.of("all", row.name()).contains(arguments[0])).toList();
        if (rows.isEmpty()) {
            System.err.printf("lab: chapter 19 has no failure '%s'. It has: %s%n", arguments[0],
                Failures.ALL.stream().map(Failure::name).collect(Collectors.joining(", ")));
            System.exit(2);
        }
        BrokerCleanup.exitWithParent();
        try {
            System.exit(play(rows) ? 0 : 1);
        } catch (IllegalStateException | IOException e) {
            System.err.println("lab: " + e.getMessage());
            System.exit(1);
        }
    }

    private static void list() {
        System.out.println("Each command starts three brokers, lets one fail, and shows what a setting changes.");
        System.out.println();
        Failures.ALL.forEach(row -> System.out.printf("  %s %-16s %s or %s%n", LabCommand.typed("break 19"), row.name(),
            row.without(), row.with().value()));
        System.out.printf("%n  %s %-16s all of them%n", LabCommand.typed("break 19"), "all");
    }

    private static boolean play(List<Failure> rows) throws Exception {
        var good = true;
        for (var row : rows) {
            good &= new FailureRun(row).play();
            System.out.println();
        }
        return good;
    }
}
