package brokerfromscratch.testkit.shell;

import brokerfromscratch.testkit.streams.StreamDriver;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalTime;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import workbook.tables.ReadingsApplication;

/** Commands for JShell: sends records to the program of lab 23, without a broker, and prints what it writes. */
public final class ReadingCommands {
    private static final List<String> OUTPUTS =
            List.of(ReadingsApplication.AVERAGES, ReadingsApplication.REPORTS, ReadingsApplication.ALARMS);

    private static StreamDriver driver;         // null until the program is started

    private ReadingCommands() {}

    /** Returns a time such as {@code 10:20} on the day of all examples. */
    public static Instant at(String time) {
        return Instant.parse("2026-01-01T00:00:00Z").plusNanos(LocalTime.parse(time).toNanoOfDay());
    }

    /** Starts the program with empty topics and this grace period. The containers c-1 and c-2 have fish, at most at -15.0. */
    public static void graceMinutes(int minutes) {
        var topology = ReadingsApplication.topology(Duration.ofMinutes(minutes));
        if (driver != null) {
            driver.close();
        }
        driver = new StreamDriver("fleet", topology);
        container("c-1", "fish -15.0");
        container("c-2", "fish -15.0");
    }

    /** Changes a row of the table of containers. Null deletes it. */
    public static void container(String container, String row) {
        driver().send(ReadingsApplication.CONTAINERS, container, row, at("00:00"));
    }

    /** Sends a reading that was measured at this time, and prints the records that it causes. */
    public static void reading(String container, String time, double celsius) {
        var before = outputs();
        driver().send(ReadingsApplication.READINGS, container, String.valueOf(celsius), at(time));
        var caused = new ArrayList<>(outputs());
        before.forEach(caused::remove);
        (caused.isEmpty() ? List.of("nothing is written") : caused).forEach(System.out::println);
    }

    private static List<String> outputs() {
        return OUTPUTS.stream()
                .flatMap(topic -> driver().texts(topic).lines().stream().map(line -> "%-16s %s".formatted(topic, line))).toList();
    }

    /** Prints the records of all changelogs. */
    public static void changelogs() {
        driver().topics().stream().filter(topic -> topic.endsWith("-changelog")).forEach(topic -> {
            System.out.println(topic);
            var suffixBytes = topic.equals("fleet-limits-changelog") ? 0 : topic.equals("fleet-hours-changelog") ? 12 : 8;
            driver.bytes(topic).forEach(change ->
                    System.out.println("  " + key(change.key, suffixBytes) + " = " + value(change.value)));
        });
    }

    /** A windowed key ends with the start of its window in 8 bytes. A window store adds a sequence number in 4 more. */
    private static String key(byte[] key, int suffixBytes) {
        var length = key.length - suffixBytes;
        var text = new String(key, 0, length, StandardCharsets.UTF_8);
        return suffixBytes == 0 ? text
                : text + "@" + LocalTime.ofInstant(Instant.ofEpochMilli(ByteBuffer.wrap(key).getLong(length)), ZoneOffset.UTC);
    }

    private static String value(byte[] value) {
        var text = value == null ? "null" : new String(value, StandardCharsets.UTF_8);
        return text.contains("\0") ? "(" + value.length + " bytes)" : text;
    }

    private static StreamDriver driver() {
        if (driver == null) {
            throw new IllegalStateException("the program is not running yet. Start it: graceMinutes(10)");
        }
        return driver;
    }
}
