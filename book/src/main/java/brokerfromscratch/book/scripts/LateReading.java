package brokerfromscratch.book.scripts;

import static brokerfromscratch.recording.Choice.right;
import static brokerfromscratch.recording.Choice.wrong;

import brokerfromscratch.recording.Recorder;
import brokerfromscratch.recording.Recording;
import brokerfromscratch.recording.Recording.Run;
import java.time.Duration;

/** Chapter 23: two warm readings arrive after a newer one. */
final class LateReading {
    private static final String QUESTION = "Now the ship sends an older reading: -9 degrees at 10:20. Where does it count?";

    private LateReading() {}

    static Recording recording() {
        return new Recording("Two readings are two hours late", byTheClock(), shortGrace(), longGrace());
    }

    private static Run byTheClock() {
        try (var hours = new Hours(Duration.ZERO, true)) {
            var recorder = new Recorder(hours);
            hours.send("10:00", -18, "10:00");
            recorder.step("The first reading opens the window from 10:00 to 11:00. Then the ship loses its connection.",
                "hour 10 has 10:00; hour 10 is open until 11:00");
            hours.send("12:20", -18, "12:20");
            recorder.step("The ship is back, and sends its newest reading first. By the clock, hour 10 is over.",
                "the clock is 12:20; hour 12 has 12:20; hour 10 is closed at 11:00");
            recorder.ask(QUESTION,
                wrong("In hour 10", "That is where it belongs, but this program ignores the time in the reading."),
                right("In hour 12", "This program looks only at its own clock."),
                wrong("Nowhere", "By the clock, no reading is ever late: the current hour is always open."));
            hours.send("10:20", -9, "12:21");
            recorder.step("It arrives at 12:21, so it makes hour 12 warmer.",
                "the clock is 12:21; hour 12 has 12:20 10:20; hour 12 has the average -13.5");
            hours.send("10:40", -3, "12:22");
            recorder.still("Both late readings count in the hour in which they arrive.", "hour 12 has 12:20 10:20 10:40");
            hours.send("14:00", -18, "14:00");
            recorder.still("The report says that hour 12 was too warm. But the cooling failed in hour 10.",
                "hour 12 has the report -10.0; hour 10 has the report incomplete");
            return recorder.run("By the clock");
        }
    }

    private static Run shortGrace() {
        try (var hours = new Hours(Duration.ofMinutes(10), false)) {
            var recorder = begin(hours, "11:10");
            recorder.step("The ship is back, and sends its newest reading first. Stream time jumps to 12:20, and closes hour 10.",
                "stream time is 12:20; hour 12 has 12:20; hour 10 is closed at 11:10");
            recorder.ask(QUESTION,
                wrong("In hour 10", "That is where it belongs, but the grace period of hour 10 ended at 11:10."),
                wrong("In hour 12", "The time in the reading chooses the window, not the time of its arrival."),
                right("Nowhere", "Stream time is 12:20, and hour 10 took readings only until 11:10."));
            hours.send("10:20", -9, "12:21");
            recorder.still("The reading of 10:20 belongs to a window that is closed, so it is dropped, without an error.",
                "hour 10 is closed at 11:10; dropped: 10:20");
            hours.send("10:40", -3, "12:22");
            recorder.step("So is the next one. Stream time never goes back.", "dropped: 10:20 10:40; stream time is 12:20");
            hours.send("14:00", -18, "14:00");
            recorder.still("No report has a wrong average, but none shows that the fish was too warm.",
                "hour 10 has the report incomplete; hour 12 has the report incomplete; dropped: 10:20 10:40");
            return recorder.run("10 minutes of grace");
        }
    }

    private static Run longGrace() {
        try (var hours = new Hours(Duration.ofHours(3), false)) {
            var recorder = begin(hours, "14:00");
            recorder.step("The ship is back, and sends its newest reading first. Stream time jumps to 12:20.",
                "stream time is 12:20; hour 12 has 12:20; hour 10 is open until 14:00");
            recorder.ask(QUESTION,
                right("In hour 10", "Stream time is 12:20, and hour 10 takes readings until 14:00."),
                wrong("In hour 12", "The time in the reading chooses the window, not the time of its arrival."),
                wrong("Nowhere", "It would be dropped after the grace period, but that lasts until 14:00."));
            hours.send("10:20", -9, "12:21");
            recorder.still("Hour 10 is still open, so the reading of 10:20 corrects its average.",
                "hour 10 has 10:00 10:20; hour 10 has the average -13.5");
            hours.send("10:40", -3, "12:22");
            recorder.step("So does the next one. The hour is complete, but the program cannot know that, so the report waits.",
                "hour 10 has the average -10.0; hour 10 is open until 14:00");
            hours.send("14:00", -18, "14:00");
            recorder.still("A reading of 14:00 closes hour 10. The report is three hours late, and it shows the warm hour.",
                "hour 10 is closed at 14:00; hour 10 has the report -10.0; dropped: nothing");
            return recorder.run("3 hours of grace");
        }
    }

    private static Recorder begin(Hours hours, String closes) {
        var recorder = new Recorder(hours);
        hours.send("10:00", -18, "10:00");
        recorder.step("The first reading opens a window. The pale bar is its grace period. Then the ship loses its connection.",
            "hour 10 has 10:00; hour 10 is open until " + closes);
        hours.send("12:20", -18, "12:20");
        return recorder;
    }
}
