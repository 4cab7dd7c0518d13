package workbook.tables;

import static brokerfromscratch.testkit.shell.ReadingCommands.at;

import java.time.LocalTime;
import java.util.TreeMap;

/** {@code lab break 23}: a program puts each reading into the hour in which it arrives. */
final class ItBreaks {
    private static final LocalTime OFFLINE = LocalTime.of(10, 10);
    private static final LocalTime ONLINE = LocalTime.of(12, 30);
    private static final double[] CELSIUS = {-18, -9, -3, -18, -18, -18, -18, -18, -18};

    private ItBreaks() {}

    public static void main(String[] arguments) {
        var byArrival = new TreeMap<Integer, Hour>();
        var byMeasurement = new TreeMap<Integer, Hour>();
        for (int i = 0; i < CELSIUS.length; i++) {
            var measured = LocalTime.of(10, 0).plusMinutes(20L * i);
            var arrived = measured.isAfter(OFFLINE) && measured.isBefore(ONLINE) ? ONLINE : measured;
            var reading = new Reading(at(measured.toString()), CELSIUS[i]);
            byArrival.put(arrived.getHour(), byArrival.getOrDefault(arrived.getHour(), Hour.EMPTY).plus(reading));
            byMeasurement.put(measured.getHour(), byMeasurement.getOrDefault(measured.getHour(), Hour.EMPTY).plus(reading));
        }
        System.out.println("The ship has no connection from " + OFFLINE + " to " + ONLINE + ". Then it sends all readings.");
        System.out.println("hour    our report   in the container");
        byMeasurement.forEach((hour, measured) -> System.out.printf("%s:00   %-12s %s%n", hour,
            byArrival.containsKey(hour) ? byArrival.get(hour).average() : "none", measured.average()));
    }
}
