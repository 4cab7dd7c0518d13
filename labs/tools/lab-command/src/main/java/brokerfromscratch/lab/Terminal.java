package brokerfromscratch.lab;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Locale;
import java.util.function.Consumer;

/** The terminal: prints lines and asks questions. Any thread may print; lines are not mixed. */
public final class Terminal {
    public static final char BLOCK = '\u2588';

    private final PrintStream out;
    private final BufferedReader in;
    private final Charset charset;
    private final boolean blocks;
    private final boolean interactive;
    private Consumer<Said> recorder = said -> { };

    /** @param isHighlight true if the text is worth a row on a screen that has no room for all of them */
    public record Said(String text, boolean isHighlight) {}

    /** A terminal with this encoding. */
    public Terminal(PrintStream out, Charset charset) {
        this(out, System.in, charset, isTerminal());
    }

    private Terminal(PrintStream out, InputStream in, Charset charset, boolean interactive) {
        this.out = out;
        this.in = new BufferedReader(new InputStreamReader(in, charset));
        this.charset = charset;
        this.blocks = charset.newEncoder().canEncode(BLOCK);
        this.interactive = interactive;
    }

    public static Terminal ofThisProcess() {
        var charset = System.out.charset();          // the default charset is UTF-8, whatever the terminal uses
        return new Terminal(new PrintStream(System.out, true, charset), charset);
    }

    /** Prints to {@code out}. Questions cannot be asked. */
    public static Terminal into(PrintStream out) {
        return new Terminal(out, InputStream.nullInputStream(), StandardCharsets.UTF_8, false);
    }

    /** Adds to a list instead of printing. */
    public static Terminal recording(List<Said> all) {
        var terminal = into(new PrintStream(OutputStream.nullOutputStream(), false, StandardCharsets.UTF_8));
        terminal.recorder = all::add;
        return terminal;
    }

    /** Prints to {@code out}, and reads answers from {@code in}: for tests. */
    public static Terminal of(PrintStream out, InputStream in) {
        return new Terminal(out, in, StandardCharsets.UTF_8, true);
    }

    private static boolean isTerminal() {
        return System.console() != null && System.console().isTerminal();
    }

    /** Returns false if the input is a pipe or a file. Java's console is also missing if only the output is redirected. */
    public static boolean hasKeyboard() throws InterruptedException {
        try {
            return isTerminal() || new ProcessBuilder("test", "-t", "0").inheritIO().start().waitFor() == 0;
        } catch (IOException onWindows) {
            return false;
        }
    }

    /** True if the terminal can show a block; otherwise bars are drawn with {@code #}. */
    public boolean showsBlocks() {
        return blocks;
    }

    /** The terminal's encoding, for another program that uses the same terminal. */
    public Charset encoding() {
        return charset;
    }

    /** True if questions can be asked. False if input or output is a file or a pipe. */
    public boolean isInteractive() {
        return interactive;
    }

    /** Asks for one line. Null if no more can be read. */
    public String ask(String prompt) {
        out.print(prompt + " ");
        out.flush();
        try {
            var line = in.readLine();
            return line == null ? null : line.strip();
        } catch (IOException e) {
            return null;
        }
    }

    public void say(String format, Object... arguments) {
        print(false, format, arguments);
    }

    /** Prints a line like any other, but records it as a highlight. */
    public void highlight(String format, Object... arguments) {
        print(true, format, arguments);
    }

    private void print(boolean isHighlight, String format, Object... arguments) {
        var text = arguments.length == 0 ? format : String.format(Locale.ROOT, format, arguments);
        recorder.accept(new Said(text, isHighlight));
        out.println(text);
    }

    /** Prints a line with a short title in the first column. */
    public void tell(String about, String format, Object... arguments) {
        say("  %-10s %s", about, String.format(Locale.ROOT, format, arguments));
    }
}
