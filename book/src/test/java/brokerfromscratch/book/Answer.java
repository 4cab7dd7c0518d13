package brokerfromscratch.book;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/** What is printed, against what really came. */
final class Answer {
    private static final String ANY_LINES = "...";
    private static final Pattern IDENTITY = Pattern.compile("@[0-9a-f]{4,8}\\b");
    private static final Pattern MEMBER = Pattern.compile("\\bmember [\\w-]{6}(?=[ ,]|$)");       // in a trace
    private static final Pattern CLIENT = Pattern.compile("^\\S* +(?=[<>] \\d)");              // only some lines repeat it

    private Answer() {}

    static boolean agrees(List<String> printed, List<String> came, boolean varies) {
        return agrees(tidy(printed), 0, tidy(came), 0, varies);
    }

    /** Returns true if each printed line came, in any order and among any others. Digits may differ. */
    static boolean isExcerpt(List<String> printed, List<String> came) {
        var left = new ArrayList<>(tidy(came).stream().map(Answer::withoutClient).toList());
        return tidy(printed).stream().filter(line -> !line.equals(ANY_LINES)).map(Answer::withoutClient)
            .allMatch(line -> left.stream().filter(each -> isSame(line, each, true)).findFirst().map(left::remove).orElse(false));
    }

    /** Returns true if the last numbers after these labels all differ from the printed ones by the same amount. */
    static boolean areTied(List<String> labels, List<String> printed, List<String> came) {
        var differences = new HashSet<Long>();
        for (var label : labels) {
            var onPage = numberAfter(label, printed);
            var real = numberAfter(label, came);
            if (onPage.isEmpty() || real.isEmpty()) {
                return false;
            }
            differences.add(real.get() - onPage.get());
        }
        return differences.size() <= 1;
    }

    private static Optional<Long> numberAfter(String label, List<String> lines) {
        return Pattern.compile(Pattern.quote(label) + "\\W+(\\d+)").matcher(String.join("\n", lines)).results()
            .map(found -> Long.valueOf(found.group(1))).reduce((earlier, later) -> later);
    }

    private static String withoutClient(String line) {
        return CLIENT.matcher(line).replaceFirst("");
    }

    /** Without the blank lines at both ends, and those that JShell puts behind an answer. */
    static List<String> tidy(List<String> lines) {
        var text = lines.stream().map(String::stripTrailing).toList();
        int from = 0;
        int to = text.size();
        while (from < to && text.get(from).isEmpty()) {
            from++;
        }
        while (to > from && text.get(to - 1).isEmpty()) {
            to--;
        }
        return text.subList(from, to);
    }

    private static boolean agrees(List<String> printed, int p, List<String> came, int c, boolean varies) {
        if (p == printed.size()) {
            return c == came.size();
        }
        if (printed.get(p).equals(ANY_LINES)) {
            for (int next = c; next <= came.size(); next++) {
                if (agrees(printed, p + 1, came, next, varies)) {
                    return true;
                }
            }
            return false;
        }
        return c < came.size() && isSame(printed.get(p), came.get(c), varies) && agrees(printed, p + 1, came, c + 1, varies);
    }

    private static boolean isSame(String printed, String came, boolean varies) {
        if (printed.endsWith(ANY_LINES)) {
            var beginning = printed.substring(0, printed.length() - ANY_LINES.length());
            return plain(came, varies).startsWith(plain(beginning, varies)) || came.startsWith(beginning);
        }
        return plain(printed, varies).equals(plain(came, varies));
    }

    /** An object's identity is never the same. */
    private static String plain(String line, boolean varies) {
        var plain = IDENTITY.matcher(line).replaceAll("@identity");
        return varies ? MEMBER.matcher(plain).replaceAll("member 0").replaceAll("\\d+", "0").replaceAll(" +", " ") : plain;
    }

    /** Both texts, below each other, from the first line that differs. */
    static String difference(List<String> printed, List<String> came) {
        var text = new StringBuilder();
        tidy(printed).forEach(line -> text.append("  printed  ").append(line).append('\n'));
        text.append('\n');
        tidy(came).forEach(line -> text.append("  came     ").append(line).append('\n'));
        return text.toString();
    }
}
