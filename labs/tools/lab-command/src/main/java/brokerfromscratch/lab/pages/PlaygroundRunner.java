package brokerfromscratch.lab.pages;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Base64;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.stream.Stream;

/**
 * The process that runs the playground: {@code PlaygroundRunner CLASS SECONDS [FOLDER]}, where the folder has the reader's
 * classes. It reads a request from each line of its input, and prints a line with a keyword and a text, in Base64 like the
 * request. It ends with its input, and after a failure, because the brokers are then in an unknown state.
 */
final class PlaygroundRunner {
    static final String ANSWER = "playground-answer ";
    static final String FAILURE = "playground-failure ";

    private final PrintStream replies = System.out;
    private final PrintStream terminal = System.err;
    private final String className;
    private final int limitSeconds;
    private final List<Path> readersFolders;
    private Object playground;

    private PlaygroundRunner(String className, int limitSeconds, List<Path> readersFolders) {
        this.className = className;
        this.limitSeconds = limitSeconds;
        this.readersFolders = readersFolders;
    }

    public static void main(String[] arguments) throws IOException, InterruptedException {
        var runner = new PlaygroundRunner(arguments[0], Integer.parseInt(arguments[1]),
            Stream.of(arguments).skip(2).map(Path::of).toList());
        System.setErr(runner.watchingForExceptions());
        System.setOut(System.err);                          // what the reader's code prints appears in the terminal
        var requests = new BufferedReader(new InputStreamReader(System.in, UTF_8));
        for (var line = requests.readLine(); line != null; line = requests.readLine()) {
            runner.answer(decoded(line));
        }
        Runtime.getRuntime().halt(0);
    }

    /** A broker logs an exception of a request's handler, and goes on. If the reader's code threw it, they need to know. */
    private PrintStream watchingForExceptions() {
        return new PrintStream(terminal, true, terminal.charset()) {
            @Override
            public void println(Object value) {             // printStackTrace begins with this call
                if (value instanceof Throwable thrown && readersFrame(cause(thrown).getStackTrace()).isPresent()) {
                    fail(thrown);
                }
                super.println(value);
            }
        };
    }

    private void answer(String request) throws InterruptedException {
        var answer = new FutureTask<>(() -> call(request));
        var thread = new Thread(answer, "playground");
        thread.start();
        try {
            replies.println(ANSWER + encoded(answer.get(limitSeconds, TimeUnit.SECONDS)));
        } catch (ExecutionException e) {
            fail(e);
        } catch (TimeoutException e) {
            fail("The brokers didn't finish this move within %d seconds. Is there an endless loop?".formatted(limitSeconds),
                thread.getStackTrace());
        }
    }

    /** Uses reflection, because the lab command is compiled without the broker. */
    private String call(String request) throws ReflectiveOperationException {
        if (playground == null) {
            playground = Class.forName(className).getConstructor().newInstance();
        }
        return (String) playground.getClass().getMethod("answer", String.class).invoke(playground, request);
    }

    private void fail(Throwable thrown) {
        cause(thrown).printStackTrace(terminal);
        fail("This move ended with " + cause(thrown), cause(thrown).getStackTrace());
    }

    private void fail(String what, StackTraceElement[] frames) {
        var where = readersFrame(frames).map(frame -> "\nIn your code: " + place(frame))
            .or(() -> Stream.of(frames).findFirst().map(frame -> "\nAt " + place(frame))).orElse("");
        replies.println(FAILURE + encoded(what + where));
        replies.flush();
        Runtime.getRuntime().halt(1);
    }

    private static String place(StackTraceElement frame) {
        return "%s, line %d".formatted(frame.getFileName(), frame.getLineNumber());
    }

    private Optional<StackTraceElement> readersFrame(StackTraceElement[] frames) {
        return Stream.of(frames).filter(frame -> readersFolders.stream()
            .anyMatch(folder -> Files.exists(folder.resolve(frame.getClassName().replace('.', '/') + ".class")))).findFirst();
    }

    private static Throwable cause(Throwable thrown) {
        return Stream.iterate(thrown, Objects::nonNull, Throwable::getCause).limit(20).reduce((outer, inner) -> inner).get();
    }

    static String encoded(String text) {
        return Base64.getEncoder().encodeToString(text.getBytes(UTF_8));
    }

    static String decoded(String base64) {
        return new String(Base64.getDecoder().decode(base64), UTF_8);
    }
}
