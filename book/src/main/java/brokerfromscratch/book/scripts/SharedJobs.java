package brokerfromscratch.book.scripts;

import static brokerfromscratch.recording.Choice.right;
import static brokerfromscratch.recording.Choice.wrong;

import brokerfromscratch.book.scenes.Card;
import brokerfromscratch.book.scenes.Card.Cell;
import brokerfromscratch.book.scenes.Card.Mark;
import brokerfromscratch.book.scenes.Card.State;
import brokerfromscratch.book.scenes.Cards;
import brokerfromscratch.book.scenes.Cards.Arrow;
import brokerfromscratch.book.scenes.Cards.Way;
import brokerfromscratch.recording.Recorder;
import brokerfromscratch.recording.Recording;
import brokerfromscratch.recording.Scene;
import brokerfromscratch.recording.Stage;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import minibroker.share.Acknowledgement;
import minibroker.share.Acknowledgement.Type;
import minibroker.share.InFlightRecords;
import minibroker.share.Lock;
import minibroker.share.RecordRange;
import minibroker.share.RecordState;
import minibroker.share.ShareLimits;
import minibroker.share.ShareState;

/** Chapter 39: two workers take jobs from one partition. One job is slow, and one always fails. */
final class SharedJobs implements Stage {
    private static final String JOBS = "abcde";
    private static final List<String> WORKERS = List.of("ann", "bob");
    private static final ShareLimits LIMITS = new ShareLimits(2, 4);
    private static final int LOCK_MS = 30_000;

    private final InFlightRecords records = new InFlightRecords(ShareState.startingAt(0), LIMITS);
    private final Recorder recorder = new Recorder(this);
    /** The jobs that each worker is working on. The leader may think otherwise. */
    private final Map<String, List<RecordRange>> taken = Map.of("ann", new ArrayList<>(), "bob", new ArrayList<>());
    /** The leader forgets how a job ended when the start offset passes it, but the picture goes on showing it. */
    private final Set<Integer> archived = new TreeSet<>();
    private List<Arrow> arrows = List.of();

    static Recording recording() {
        return new Recording("Two workers take jobs from one partition", new SharedJobs().play().run(""));
    }

    private Recorder play() {
        fetch("ann", 1);
        recorder.step("The window has four records, and the limit is two deliveries. ann fetches one job, and gets `a`.",
            "ann has a; calls-0: a (ann) is open; calls-0: start offset 0; calls-0: end of the window 4");
        fetch("bob", 2);
        recorder.step("bob fetches two from the same partition. `a` is locked, so he gets `b` and `c`.",
            "bob has b c; calls-0: b (bob) is open; calls-0: c (bob) is open");
        acknowledge("bob", Type.ACCEPT);
        recorder.still("bob accepts `b` and `c`. ann still works on `a`, so the start offset cannot move.",
            "calls-0: b (accepted) is final; calls-0: c (accepted) is final; ann has a; calls-0: start offset 0");
        recorder.ask("bob asks for two more jobs. Which does he get?",
            wrong("d and e", "Both are free, but the window ends four records after the start offset."),
            right("Only d", "The slow `a` holds the window in place."),
            wrong("a and d", "`a` is not finished, but ann still has its lock."));
        fetch("bob", 2);
        recorder.step("Only `d`, because `e` is beyond the window.", "bob has d; calls-0: end of the window 4");
        acknowledge("bob", Type.RELEASE);
        recorder.step("The job fails, and bob releases it. `d` is available again, and keeps its count.",
            "calls-0: d (count 1) is open; bob has nothing");
        fetch("bob", 2);
        acknowledge("bob", Type.RELEASE);
        recorder.step("He fetches `d` again, and releases it again. That was its last delivery, so it is archived.",
            "calls-0: d (archived) is void");
        records.release(lock -> lock.untilMs() <= LOCK_MS);
        fetch("bob", 2);
        recorder.still("bob has given up on `d`. Then ann's lock expires, and he gets `a`. Now both work on the same job.",
            "calls-0: d (archived) is void; bob: a (count 2) is open; ann: a (no lock) is wrong; calls-0: a (bob) is open");
        recorder.ask("ann is done, and accepts `a`. What does the leader do?",
            wrong("It finishes a", "The work is done, but only the holder of the lock can finish a record."),
            right("It refuses", "Her lock has expired. A queue delivers a job at least once, not exactly once."));
        acknowledge("ann", Type.ACCEPT);
        recorder.step("It refuses, because the lock is bob's. But ann has made her call.",
            "to ann: refused; calls-0: a (bob) is open");
        acknowledge("bob", Type.ACCEPT);
        recorder.still("bob accepts `a`. The start offset passes all four, even the failed `d`, and the leader forgets them.",
            "calls-0: start offset 4; calls-0: a (accepted) is final; calls-0: d (archived) is void");
        return recorder;
    }

    private void fetch(String worker, int most) {
        for (var range : records.acquire(new Lock(worker, LOCK_MS), 0, JOBS.length(), most)) {
            for (var offset = range.first(); offset < range.end(); offset++) {
                taken.get(worker).add(range.at(offset, offset + 1));
            }
        }
        var jobs = taken.get(worker).stream().map(this::job).toList();
        arrows = List.of(new Arrow(worker, Way.RESPONSE, String.join(" and ", jobs)));
    }

    private void acknowledge(String worker, Type type) {
        var all = taken.get(worker).stream().map(job -> new Acknowledgement(job.first(), job.end(), type)).toList();
        arrows = List.of(records.acknowledge(worker, all, 0)
            ? new Arrow(worker, Way.REQUEST, type.name().toLowerCase(Locale.ROOT))
            : new Arrow(worker, Way.RESPONSE, "refused"));
        taken.get(worker).clear();
    }

    @Override
    public Scene next(Predicate<Scene> isWanted) {
        var start = records.state().startOffset();
        var windowEnd = start + LIMITS.window();
        var end = windowEnd <= JOBS.length() ? new Mark("end of the window", windowEnd)
            : new Mark("end of the log", JOBS.length());
        var log = Card.of("calls-0", "", JOBS.length(), IntStream.range(0, JOBS.length()).mapToObj(this::inLog).toList());
        return new Cards(WORKERS.stream().map(this::worker).toList(),
            List.of(log.withOffsets(new Mark("start offset", start), end)), arrows);
    }

    private Card worker(String name) {
        var cells = new ArrayList<Cell>();
        for (var job : taken.get(name)) {
            var isLocked = job.lock().equals(known(job.first()).lock());
            cells.add(new Cell(name + " " + job(job), cells.size(), job(job), isLocked ? "count " + job.deliveries() : "no lock",
                colour(name), isLocked ? State.OPEN : State.WRONG));
        }
        return Card.of(name, "", 2, cells);
    }

    private Cell inLog(int offset) {
        var record = known(offset);
        var job = job(record);
        if (record.state() == RecordState.ARCHIVED) {
            archived.add(offset);
        }
        var ending = archived.contains(offset) ? RecordState.ARCHIVED : RecordState.ACKNOWLEDGED;
        return switch (offset < records.state().startOffset() ? ending : record.state()) {
            case AVAILABLE -> new Cell(job, offset, job, "count " + record.deliveries(), 0, State.OPEN);
            case ACQUIRED -> new Cell(job, offset, job, record.lock().memberId(), colour(record.lock().memberId()), State.OPEN);
            case ACKNOWLEDGED -> new Cell(job, offset, job, "accepted", 0, State.FINAL);
            case ARCHIVED -> new Cell(job, offset, job, "archived", 0, State.VOID);
        };
    }

    private RecordRange known(long offset) {
        return records.state().ranges().stream().filter(range -> range.first() <= offset && offset < range.end()).findFirst()
            .orElse(RecordRange.untouched(offset, offset + 1)).at(offset, offset + 1);
    }

    private String job(RecordRange record) {
        return String.valueOf(JOBS.charAt((int) record.first()));
    }

    private static int colour(String worker) {
        return 1 + WORKERS.indexOf(worker);
    }
}
