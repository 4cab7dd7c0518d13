package brokerfromscratch.lab.demo;

import brokerfromscratch.lab.course.Paragraph;
import brokerfromscratch.lab.demo.StoryPart.Event;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.function.Predicate;
import java.util.stream.Stream;
import wordcount.WordCountApplication;

/**
 * Follows one election, one record, and the return of the killed broker. Invariant: a sentence about the learner's code is told
 * only together with a recorded call that shows it, so a lab that the learner has not written has none. A sentence says what the
 * code decided, which may be wrong.
 */
final class FinaleStory {
    private static final String ANY = ".*";

    private final WrittenMethods written;
    private final CallLog calls;
    private final WorstCrash.Times times;
    private final List<RecordedCall> retries;

    private record Moment(Instant time, String text, List<String> code) {}

    FinaleStory(WrittenMethods written, CallLog calls, WorstCrash.Times times) {
        this.written = written;
        this.calls = calls;
        this.times = times;
        this.retries = afterKill(calls.of("ProducerBatches.answerTo", ANY, "Duplicate.*")).toList();
    }

    /** @param batches empty if the demo has failed */
    List<StoryPart> parts(List<StoredBatch> batches) {
        var exceptions = calls.exceptions().flatMap(call -> first(Stream.of(call), "got an exception from " + call.name()));
        return List.of(new StoryPart("One election", election()),
            new StoryPart("One record, from its key to its committed offset", batches.isEmpty() ? List.of() : record(batches)),
            new StoryPart("The killed broker returns", comeback()), new StoryPart("Exceptions", inOrder(List.of(exceptions))));
    }

    // ---- the election ----

    private List<Event> election() {
        return afterKill(calls.of("Election.state", ANY, ".*hasWon=true.*")).findFirst().map(this::election).orElse(List.of());
    }

    /** Goes back from the win, because other candidates may have tried before. */
    private List<Event> election(RecordedCall win) {
        var epoch = win.result().replaceFirst(".*epoch=(\\d+).*", "$1");
        var votes = calls.of("Election.vote", win.broker() + ", " + epoch, "true").limit(1).toList();
        return inOrder(List.of(at(times.killed(), "Broker %d, the controller, is killed."),
            last(calls.of("Election.becomeCandidate", ANY, ANY).filter(win::follows), "became a candidate in epoch " + epoch),
            votes.stream().flatMap(vote -> last(calls.of("OffsetAndEpoch.compareTo", ANY, ANY).filter(vote::follows),
                "compared the candidate's log with its own")),
            first(votes.stream(), "gave that candidate its vote"),
            first(Stream.of(win), "won a majority and became the controller"),
            first(afterKill(calls.of("InSyncReplicas.<init>", ANY, ANY)), "began to lead a partition")));
    }

    // ---- the record ----

    /** Prefers a record whose response was lost. */
    private List<Event> record(List<StoredBatch> batches) {
        var batch = batches.stream().filter(each -> repeated(each).findAny().isPresent()).findFirst().orElse(batches.get(0));
        var events = new ArrayList<>(List.of(Event.of("", "A line has the key %s, whose hash chose partition %d."
            .formatted(batch.key(), batch.partition()))));
        var header = "BatchHeader.* crc=%d,.*".formatted(batch.crc());
        var appends = calls.of("ProducerState.appended", header, ANY).filter(call -> call.ended().isBefore(times.restarted()));
        var moments = new ArrayList<>(replication(batch, appends.toList()));
        moments.add(first(calls.of("ProducerState.admit", header, "Accepted.*"), "accepted its batch as the producer's next"));
        if (repeated(batch).findAny().isPresent()) {
            moments.add(at(times.killed(), "Broker %d is killed, and the producer has no response."));
            moments.add(first(repeated(batch), "got the retry but already had this batch"));
        }
        moments.add(last(calls.of("Fencing.commitError", ".*word-count.*", "NONE"), "allowed the word count's last commit"));
        events.addAll(inOrder(moments));
        events.add(Event.of("", "The line is stored once, at offset %d. The word count's committed offset there is %d."
            .formatted(batch.baseOffset(), batch.committedOffset())));
        return events;
    }

    /** @param appends of this batch: first the leader's, and then those of the followers */
    private List<Stream<Moment>> replication(StoredBatch batch, List<RecordedCall> appends) {
        if (appends.isEmpty()) {
            return List.of();
        }
        var stored = appends.get(0);
        var partition = ".*%s-%d".formatted(WordCountApplication.INPUT, batch.partition());
        var end = batch.endOffset() + ",.*";
        return List.of(first(after(stored, calls.of("Purgatory.wake", partition, ANY)), "woke the partition's waiting requests"),
            first(after(stored, calls.of("AcksAll.answer", end, "Optional.empty")), "let the producer wait for the copies"),
            appends.stream().skip(1).flatMap(copy -> first(after(copy, calls.of("LogCopy.answered", ANY, ANY)), "copied it")),
            first(after(stored, calls.of("AcksAll.answer", end, ".*\\[NONE]")), "answered that it was committed"));
    }

    private Stream<RecordedCall> repeated(StoredBatch batch) {
        var answer = "Duplicate[baseOffset=%d, endOffset=%d,".formatted(batch.baseOffset(), batch.endOffset());
        return retries.stream().filter(call -> call.result().startsWith(answer));
    }

    // ---- the return ----

    private List<Event> comeback() {
        Predicate<RecordedCall> isLater = call -> call.ended().isAfter(times.restarted());
        var isVictims = isLater.and(call -> call.broker() == times.victim());
        var cuts = calls.of("Segment.recover", ANY, "[1-9]\\d*").filter(isVictims).limit(1).toList();
        var copies = calls.of("LogCopy.answered", "[1-9].*", ANY).filter(isVictims);
        var events = new ArrayList<>(inOrder(List.of(at(times.restarted(), "Broker %d starts again, with a torn file."),
            first(cuts.stream(), "opened the file and cut off its tail"),
            first(copies.filter(copy -> cuts.stream().allMatch(copy::follows)), "copied batches that it had missed"),
            last(calls.of("InSyncReplicas.propose", ".*, [1-9]\\d*", "\\[\\d, \\d, \\d]").filter(isLater),
                "proposed that all three are in sync"))));
        if (events.size() < 2) {
            return List.of();
        }
        if (written.labOf("LogCopy.begin").isPresent()) {
            events.add(Event.of("", "LogCopy.begin was not called. It cuts a log at the follower's high watermark, which lags "
                + "behind the leader's, so a second crash could lose a committed record. The rule of lab 14 replaces it: "
                + "cut only where the two logs differ."));
        }
        return events;
    }

    // ---- from calls to sentences ----

    private Stream<RecordedCall> afterKill(Stream<RecordedCall> among) {
        return among.filter(call -> call.broker() != times.victim() && call.ended().isAfter(times.killed()));
    }

    private static Stream<RecordedCall> after(RecordedCall earlier, Stream<RecordedCall> among) {
        return among.filter(call -> call.follows(earlier));
    }

    private Stream<Moment> first(Stream<RecordedCall> among, String meaning) {
        return among.limit(1).map(call -> new Moment(call.ended(), "Broker %d %s (lab%c%s).".formatted(call.broker(), meaning,
            Paragraph.NO_BREAK, written.labOf(call.name()).orElseThrow()), call.inCode(StoryPart.CODE_WIDTH)));
    }

    private Stream<Moment> last(Stream<RecordedCall> among, String meaning) {
        return first(among.reduce((earlier, later) -> later).stream(), meaning);
    }

    private Stream<Moment> at(Instant time, String aboutVictim) {
        return Stream.of(new Moment(time, aboutVictim.formatted(times.victim()), List.of()));
    }

    /** Labels each moment with the seconds since the kill, if there was one. */
    private List<Event> inOrder(List<Stream<Moment>> moments) {
        return moments.stream().flatMap(some -> some).filter(moment -> !moment.time().equals(Instant.MAX))
            .sorted(Comparator.comparing(Moment::time))
            .map(moment -> new Event(label(moment.time()), moment.text(), moment.code())).toList();
    }

    private String label(Instant time) {
        return times.killed().equals(Instant.MAX) ? ""
            : String.format(Locale.ROOT, "%+.3f s", Duration.between(times.killed(), time).toNanos() / 1e9);
    }
}
