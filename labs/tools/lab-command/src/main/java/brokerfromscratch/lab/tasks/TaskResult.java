package brokerfromscratch.lab.tasks;

import brokerfromscratch.lab.pieces.Piece;
import brokerfromscratch.lab.rules.Verdict;
import com.fasterxml.jackson.annotation.JsonIgnore;
import com.fasterxml.jackson.annotation.JsonInclude;
import java.util.List;
import java.util.Locale;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * Who wrote one task of a small broker, and whether it is right. Hand-in files and grade books store these components.
 *
 * @param id         such as {@code 33-original}
 * @param method     such as {@code Sequences.originalOf}
 * @param remark     the reason for the state, or an empty text
 * @param sameAsOurs whether a solved task has our code; null for other tasks, and if a stored file lacks this key
 */
public record TaskResult(String id, int step, String method, State state, String remark,
        @JsonInclude(JsonInclude.Include.NON_NULL) Boolean sameAsOurs) {
    /** The remark on an answer of ours that the reader has edited. */
    static final String CHANGED = "changed afterward";

    public enum State {
        SOLVED, FAILING,
        /** The method is still a stub, or the project hasn't reached it. */
        OPEN,
        /** The method was given as our answer, and hasn't been reopened. */
        FILLED_IN_BY_US,
        /** The reader has written the method, but its quick tests could not run. */
        NOT_TESTED,
        /** The project has another design, at least in this place, or it can't be read. */
        NOT_FOUND;

        public String inWords() {
            return name().toLowerCase(Locale.ROOT).replace('_', ' ');
        }

        public boolean isWrittenByReader() {
            return this == SOLVED || this == FAILING || this == NOT_TESTED;
        }

        /** Returns false if the task may be solved or not, which is not the same as a wrong answer. */
        public boolean isJudged() {
            return this != NOT_TESTED && this != NOT_FOUND;
        }
    }

    public TaskResult(String id, int step, String method, State state, String remark) {
        this(id, step, method, state, remark, null);
    }

    static TaskResult solved(Piece task, boolean sameAsOurs) {
        return new TaskResult(task.id(), task.step(), Verdict.titleOf(task), State.SOLVED, "", sameAsOurs);
    }

    static TaskResult of(Piece task, State state, String remark) {
        return new TaskResult(task.id(), task.step(), Verdict.titleOf(task), state, remark);
    }

    /** Returns the lab's number, such as {@code 33}. */
    public String lab() {
        return id.substring(0, id.indexOf('-'));
    }

    @JsonIgnore
    public boolean isSolved() {
        return state == State.SOLVED;
    }

    /** Returns true for a solved task that is known to be the same as ours. */
    public boolean hasOurCode() {
        return sameAsOurs != null && sameAsOurs;
    }

    public static long count(List<TaskResult> tasks, State state) {
        return tasks.stream().filter(task -> task.state == state).count();
    }

    /** Returns {@code 3 solved, 1 failing, 1 open}. */
    public static String summary(List<TaskResult> tasks) {
        return tasks.stream().collect(Collectors.groupingBy(TaskResult::state, TreeMap::new, Collectors.counting())).entrySet()
            .stream().map(each -> each.getValue() + " " + each.getKey().inWords()).collect(Collectors.joining(", "));
    }
}
