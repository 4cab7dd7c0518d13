package workbook.tables;

import static brokerfromscratch.testkit.shell.ReadingCommands.graceMinutes;
import static brokerfromscratch.testkit.shell.ReadingCommands.reading;

/** {@code lab diagnose 23}: shows what the program writes for each reading. It has a bug then. */
final class Puzzle {
    private Puzzle() {}

    public static void main(String[] arguments) {
        System.out.println("The grace period is three hours. The table has c-1 and c-2, both with the limit -15.0.");
        graceMinutes(180);
        for (var line : Voyage.READINGS) {
            var fields = line.split(" ");
            System.out.printf("%n%s measured %s at %s%n", fields[0], fields[2], fields[1]);
            reading(fields[0], fields[1], Double.parseDouble(fields[2]));
        }
    }
}
