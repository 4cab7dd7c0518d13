package brokerfromscratch.testkit.random;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.function.Supplier;

/**
 * Notes the calls that reach the learner's classes while a case is played. Only rewritten classes call its public methods.
 *
 * <p>Calls inside of these classes are left out, with two exceptions: a given method calls one that the learner writes in this
 * step, or a callback of the check calls the class again.
 */
public final class CallLog {
    private static final ThreadLocal<CallLog> CURRENT = new ThreadLocal<>();
    private static final LoggedCall INTERNAL = LoggedCall.line("", 0);

    private final Lessons lessons;
    private final ValueFormatter values;
    private final String callsClass;
    private final List<Part> parts = new ArrayList<>();
    private final Deque<LoggedCall> running = new ArrayDeque<>();
    private String assigned = "";                       // the last line that has given a record a name
    private boolean hasTold;
    private boolean isDescribing;                       // toString() of an argument may call the learner's class, too

    /** @param operation the method of the {@code Calls} class that has made these calls */
    record Part(String operation, List<LoggedCall> calls) {}

    CallLog(Lessons lessons, Class<?> callsClass) {
        this.lessons = lessons;
        var shown = callsClass.getAnnotation(Shown.class);
        this.values = new ValueFormatter(lessons, shown == null ? List.of() : List.of(shown.value()));
        this.callsClass = Lessons.outermost(callsClass.getName());
    }

    /** Notes what happens on this thread meanwhile. */
    <T> T during(Supplier<T> playing) {
        CURRENT.set(this);
        try {
            return playing.get();
        } finally {
            CURRENT.remove();
        }
    }

    List<Part> parts() {
        return parts;
    }

    /** True if the content of some value could not be shown, and nothing was told instead. */
    boolean hasGaps() {
        return values.hasHidden() && !hasTold;
    }

    static void begin(String operation) {
        var log = CURRENT.get();
        if (log != null) {
            log.parts.add(new Part(operation, new ArrayList<>()));
            log.running.clear();
        }
    }

    static void tell(String format, Object... arguments) {
        var log = active();
        if (log != null) {
            log.hasTold = true;
            log.add(LoggedCall.line("// " + format.formatted(arguments), log.depth()));
        }
    }

    /**
     * A method begins.
     *
     * @param self  null for a constructor or a static method
     * @param names of the parameters, with commas
     */
    public static void entered(Object self, String className, String method, Object[] arguments, String names) {
        var log = active();
        if (log != null) {
            log.running.push(log.isShown(className, method) ? log.add(log.call(self, className, method, arguments, names))
                : INTERNAL);
        }
    }

    /** A method returns a value, or a constructor its object. */
    public static void returned(Object value) {
        var call = leave();
        if (call != INTERNAL) {
            call.returned(active().text(value));
        }
    }

    /** A method returns nothing. */
    public static void ended() {
        leave();
    }

    /** A method throws. A failed {@code expect} in a callback is not its own exception. */
    public static void threw(Object thrown) {
        var call = leave();
        if (call != INTERNAL && !(thrown instanceof AssertionError)) {
            call.threw(thrown.getClass().getSimpleName());
        }
    }

    private static LoggedCall leave() {
        var log = active();
        return log == null || log.running.isEmpty() ? INTERNAL : log.running.pop();
    }

    private static CallLog active() {
        var log = CURRENT.get();
        return log == null || log.isDescribing ? null : log;
    }

    private boolean isShown(String className, String method) {
        if (running.isEmpty()) {
            return true;
        }
        var caller = StackWalker.getInstance().walk(frames -> frames.skip(3).findFirst()).orElseThrow().getClassName();
        return Lessons.outermost(caller).equals(callsClass)
            || running.stream().noneMatch(LoggedCall::isWritten) && lessons.isWritten(className, method);
    }

    private LoggedCall call(Object self, String className, String method, Object[] arguments, String names) {
        var simpleName = className.replaceFirst(".*[.$]", "");
        var head = head(self, simpleName, method);
        var labels = arguments.length == 0 ? List.<String>of() : List.of(names.split(",", -1));
        var texts = values.those(labels, i -> {
            var text = text(arguments[i]);
            return labels.get(i).isEmpty() || labels.get(i).equals(text) ? text : labels.get(i) + ": " + text;
        });
        return new LoggedCall(method, head, texts, lessons.isWritten(className, method), depth());
    }

    private String head(Object self, String className, String method) {
        if (method.equals("<init>")) {
            return "new " + className;
        }
        return (self == null ? className : receiver(self, className)) + "." + method;
    }

    /** Returns the text before a call's dot. A record is shown as a variable, with an assignment whenever its content changes. */
    private String receiver(Object self, String className) {
        if (!(self instanceof Record)) {
            return text(self);
        }
        var line = ValueFormatter.variable(className) + " = " + text(self);
        if (!line.equals(assigned)) {
            assigned = line;
            add(LoggedCall.line(line, depth()));
        }
        return ValueFormatter.variable(className);
    }

    private int depth() {
        return (int) running.stream().filter(call -> call != INTERNAL).count();
    }

    private LoggedCall add(LoggedCall call) {
        parts.get(parts.size() - 1).calls().add(call);
        return call;
    }

    private String text(Object value) {
        isDescribing = true;
        try {
            return values.of(value);
        } finally {
            isDescribing = false;
        }
    }
}
