package brokerfromscratch.book.scripts;

import static brokerfromscratch.recording.Choice.right;
import static brokerfromscratch.recording.Choice.wrong;

import brokerfromscratch.recording.Recorder;
import brokerfromscratch.recording.Recording;
import brokerfromscratch.recording.Recording.Run;

/** Chapter 20: the three alarms of {@code lab break 20}, without and with sequence numbers. */
final class LostResponse {
    private LostResponse() {}

    static Recording recording() {
        return new Recording("A response is lost", run(true), run(false));
    }

    private static Run run(boolean isNaive) {
        var producer = new RetryingProducer(!isNaive);
        var recorder = new Recorder(producer);
        var request = isNaive ? "from producer: alarm b" : "from producer: alarm b, id 7, number 1";
        producer.exchange("a");
        recorder.step("The producer has sent the alarm `a`. The broker has stored it, and acknowledges it with its offset.",
            "alarms-0 has a; producer: a (offset 0) is final");
        producer.send("b");
        recorder.step(isNaive ? "The producer sends the next alarm, `b`."
            : "The producer sends the next alarm, `b`, with its producer id and the next sequence number.", request);
        producer.arrive();
        recorder.step(isNaive ? "The broker appends `b` at offset 1, and answers."
            : "The broker appends `b`, remembers that number 1 is at offset 1, and answers.",
            "alarms-0 has a b; to producer: offset 1" + (isNaive ? "" : "; broker's memory: number 1 (offset 1) is open"));
        producer.loseResponse();
        recorder.still("The broker has stored `b`, but the connection fails before its response arrives.",
            "alarms-0 has a b; lost on the way to producer: offset 1; producer: b (waits) is open");
        producer.send("b");
        recorder.step("The producer cannot know whether the request was lost, or only the response. So it sends `b` again.",
            request);
        var question = "What does the broker do with this request?";
        if (isNaive) {
            recorder.ask(question,
                right("It stores b again", "Nothing in the request says that it is a retry."),
                wrong("It returns an error", "It sees nothing wrong: a producer may send two equal alarms."),
                wrong("It repeats its answer", "For that, it would have to recognise the request, which has no number."));
        } else {
            recorder.ask(question,
                wrong("It stores b again", "It remembers that number 1 of this producer is in the log already."),
                wrong("It returns an error", "Then the producer would report a failure, although `b` is stored."),
                right("It repeats its answer", "The producer gets exactly what the lost response would have told it."));
        }
        producer.arrive();
        producer.receiveResponse();
        if (isNaive) {
            recorder.still("The producer has sent `b` again. For the broker, it looks like any new alarm, so it appends it.",
                "alarms-0 has a b b; to producer: offset 2");
            producer.exchange("c");
            recorder.step("The producer has sent three alarms, and has seen no error. The log has four.",
                "producer has a b c; producer: c (offset 3) is final; alarms-0 has a b b c");
        } else {
            recorder.still("`b` has come again as number 1, which the broker knows. It appends nothing, and repeats its answer.",
                "alarms-0 has a b; to producer: offset 1; producer: b (offset 1) is final");
            producer.exchange("c");
            recorder.still("Number 2 is new, so `c` is appended. Each alarm is in the log once.",
                "alarms-0 has a b c; alarms-0: c (number 2) is final; producer: c (offset 2) is final");
        }
        return recorder.run(isNaive ? "Without numbers" : "With numbers");
    }
}
