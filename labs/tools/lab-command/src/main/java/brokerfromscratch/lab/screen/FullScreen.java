package brokerfromscratch.lab.screen;

import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.charset.Charset;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.logging.Level;
import java.util.logging.Logger;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jline.terminal.Attributes;
import org.jline.terminal.Size;
import org.jline.terminal.Terminal;
import org.jline.terminal.TerminalBuilder;
import org.jline.utils.AttributedString;
import org.jline.utils.AttributedStyle;
import org.jline.utils.Curses;
import org.jline.utils.Display;
import org.jline.utils.InfoCmp.Capability;
import org.jline.utils.NonBlockingReader;

/** The terminal's second screen and its keys, through JLine. The terminal is restored at the end, also after a signal. */
public final class FullScreen implements AutoCloseable {
    /** Keys without a character. {@link #key} returns the character of any other key. */
    public static final int NONE = -2;
    public static final int UP = -3;
    public static final int DOWN = -4;
    public static final int PAGE_UP = -5;
    public static final int PAGE_DOWN = -6;
    public static final int ESCAPE = 27;
    public static final int CTRL_C = 3;

    private static final int SEQUENCE_MS = 50;      // an arrow is several characters, of which the first is ESCAPE
    private static final int WIDEST = 110;
    private static final int NARROWEST = 20;
    /** JLine warns of a terminal that it cannot use. The logger would lose its level if nothing referred to it. */
    private static final Logger JLINE = Logger.getLogger("org.jline");

    private final Terminal terminal;
    private final boolean symbols;
    private final boolean colours = System.getenv().getOrDefault("NO_COLOR", "").isEmpty();
    private final Attributes before;
    private final PrintStream errors = System.err;
    private final Display display;
    private final String leaving;
    private Size size;
    private boolean isClosed;

    private FullScreen(Terminal terminal, boolean symbols) {
        this.terminal = terminal;
        this.symbols = symbols;
        this.before = terminal.enterRawMode();
        this.display = new Display(terminal, true);
        this.leaving = sequence(Capability.cursor_normal, Capability.keypad_local, Capability.exit_ca_mode);
        var raw = terminal.getAttributes();
        raw.setLocalFlag(Attributes.LocalFlag.ISIG, false);     // Ctrl-C is a key, so it does not end a check as a failure
        terminal.setAttributes(raw);
        System.setErr(new PrintStream(OutputStream.nullOutputStream()));
        Runtime.getRuntime().addShutdownHook(new Thread(this::close, "screen"));
        terminal.writer().print(sequence(Capability.enter_ca_mode, Capability.keypad_xmit, Capability.cursor_invisible));
        terminal.flush();
    }

    /** Returns empty if the terminal cannot move its cursor, as in the console of some IDEs. */
    public static Optional<FullScreen> open(Charset encoding) {
        var symbols = encoding.newEncoder().canEncode('\u2713');
        JLINE.setLevel(Level.OFF);
        System.setProperty(TerminalBuilder.PROP_DISABLE_ALTERNATE_CHARSET, "true");     // some terminals show it as letters
        try {
            var terminal = TerminalBuilder.builder().system(true).ffm(false).dumb(false).graphemeCluster(false)
                .nativeSignals(false).build();
            if (terminal.getStringCapability(Capability.cursor_address) == null || terminal.getSize().getRows() == 0) {
                terminal.close();
                return Optional.empty();
            }
            return Optional.of(new FullScreen(terminal, symbols));
        } catch (IOException | IllegalStateException e) {
            return Optional.empty();
        }
    }

    /** The last column stays empty, because some terminals scroll when it is filled. */
    public Window window() {
        var now = terminal.getSize();
        return new Window(Math.max(NARROWEST, Math.min(now.getColumns() - 1, WIDEST)), now.getRows(), symbols);
    }

    public synchronized void show(List<Line> lines) {
        if (isClosed) {
            return;
        }
        var now = terminal.getSize();
        if (!now.equals(size)) {
            size = now;
            display.clear();
            display.resize(size);
        }
        display.update(new ArrayList<>(lines.stream().map(line -> new AttributedString(line.text(), style(line.tone()))
            .columnSubSequence(0, size.getColumns() - 1)).toList()), 0);
    }

    private AttributedStyle style(Line.Tone tone) {
        return switch (tone) {
            case PLAIN -> AttributedStyle.DEFAULT;
            case STRONG -> AttributedStyle.BOLD;
            case FAINT -> AttributedStyle.DEFAULT.faint();
            case GOOD -> coloured(AttributedStyle.DEFAULT, AttributedStyle.GREEN);
            case BAD -> coloured(AttributedStyle.DEFAULT, AttributedStyle.RED);
            case BANNER -> coloured(AttributedStyle.BOLD, AttributedStyle.GREEN);
        };
    }

    private AttributedStyle coloured(AttributedStyle style, int colour) {
        return colours ? style.foreground(colour) : style;
    }

    /** Waits at most this long for a key. The end of the input counts as Ctrl-C. */
    public int key(long waitMs) throws IOException {
        var first = terminal.reader().read(waitMs);
        if (first != ESCAPE) {
            return switch (first) {
                case NonBlockingReader.READ_EXPIRED -> NONE;
                case NonBlockingReader.EOF -> CTRL_C;
                default -> first;
            };
        }
        var sequence = "";
        while (!sequence.matches(".+[A-Za-z~]") && terminal.reader().peek(SEQUENCE_MS) >= 0) {
            sequence += (char) terminal.reader().read();
        }
        return switch (sequence) {
            case "" -> ESCAPE;
            case "[A", "OA" -> UP;
            case "[B", "OB" -> DOWN;
            case "[5~" -> PAGE_UP;
            case "[6~" -> PAGE_DOWN;
            default -> NONE;
        };
    }

    private String sequence(Capability... capabilities) {
        return Stream.of(capabilities).map(terminal::getStringCapability).filter(Objects::nonNull).map(Curses::tputs)
            .collect(Collectors.joining());
    }

    @Override
    public synchronized void close() {
        if (!isClosed) {
            isClosed = true;
            System.setErr(errors);
            System.out.print(leaving);                      // after a signal, JLine may have closed its own writer
            System.out.flush();
            try (terminal) {
                terminal.setAttributes(before);
            } catch (IOException | IllegalStateException e) {
                // JLine has restored the attributes then
            }
        }
    }
}
