package brokerfromscratch.lab.project;

import brokerfromscratch.lab.pieces.Piece;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.regex.Matcher;

/** Writes answers in the many forms that Java allows, and remembers the code that must survive. */
final class UntidyAnswers {
    private final Random random;
    private final List<String> mustSurvive = new ArrayList<>();
    private Map<String, String> files;
    private int forms;

    UntidyAnswers(long seed) {
        random = new Random(seed);
        forms = random.nextInt(100);
    }

    List<String> mustSurvive() {
        return mustSurvive;
    }

    /** Returns the project with an answer in place of this task's stub. */
    Map<String, String> answer(Map<String, String> project, Piece task) {
        files = new TreeMap<>(project);
        var stub = task.task().stub().get(task.task().stub().size() - 1).strip();
        var start = support(task, "own" + forms) + "\n" + support(task, "own" + forms);
        var ending = List.of(task.task().body(), task.task().alternative(), task.task().stub()).get(random.nextInt(3));
        edit(task.path(), stub, keep(start + "\n// my answer to " + task.id() + "\n" + String.join("\n", ending) + "\n"));
        if (random.nextBoolean()) {
            var signature = task.task().signature().get(0).strip();
            var withFinal = signature.replaceFirst("\\((?!\\))", "(final ");
            files.compute(task.path(), (path, text) -> text.replace(signature, withFinal));
        }
        if (random.nextInt(3) == 0) {
            files.replaceAll((path, text) -> text.replace("    ", "\t").replaceAll("(?m)\\) \\{$", ")\n{"));
        }
        return files;
    }

    /** Adds something outside the method, and returns a statement that uses it. All forms take turns. */
    private String support(Piece task, String name) {
        var type = task.file().replace(".java", "");
        var path = task.path();
        switch (forms++ % 14) {
            case 0 -> member(path, "private static int " + name + " = 7, other" + name + "; // two in one\n");
            case 1 -> member(path, "static int " + name + "; static { " + name + " = 7; }");
            case 2 -> member(path, "static int " + name + "; { " + name + " = 7; }");
            case 3 -> {
                member(path, "/** Says why. */\nstatic int " + name + "(int one) { return " + name + "(one, \"}\"); }\n"
                    + "static int " + name + "(int one, String two) { return '\"'; }");
                return name + "(1);";
            }
            case 4 -> {
                member(path, "private record N" + name + "(int größe) {}");
                return "new N" + name + "(1);";
            }
            case 5 -> {
                files.put("ownbroker/mine/C" + name + ".java",
                    keep("package ownbroker.mine;\npublic class C" + name + " { public static void run() {} }\n"));
                edit(path, "package ownbroker;", "package ownbroker;\n" + keep("import ownbroker.mine.C" + name + ";"));
                return "C" + name + ".run();";
            }
            case 6 -> {
                edit(path, "package ownbroker;", "package ownbroker;\n" + keep("import static java.lang.Math.floorMod;") + "\n"
                    + keep("import java.util.concurrent.atomic.*;"));
                return "new AtomicLong(floorMod(1, 2));";
            }
            case 7 -> {
                member("ownbroker/Main.java", "static void " + name + "() {}");
                return "Main." + name + "();";
            }
            case 8 -> {
                files.merge(path, keep("class S" + name + " { static int count; }") + "\n", String::concat);
                return "S" + name + ".count++;";
            }
            case 9 -> {
                member(path, "static int " + name + ";");
                var constructor = "(?m)^\\s+(private )?" + type + "\\([^)]*\\)[^{;]*\\{";
                var lines = "\nvar half" + name + " = 3;\n" + name + " = half" + name + " * 2;";
                var changed = files.get(path).replaceFirst(constructor, "$0" + lines);
                if (!changed.equals(files.put(path, changed))) {
                    keep(lines);
                }
            }
            case 10 -> {
                member(path, """
                    /// A *closed* family, see [Object] and `/* {`.
                    sealed interface F$ { record One(int size) implements F$ {} record Two(F$ a, F$ b) implements F$ {} }
                    """.replace("$", name));
                return """
                    F$ f$ = new F$.One(1);
                    var _ = switch (f$) {
                        case F$.Two(F$.One(var size$), _) when size$ > 0 -> { yield size$; }
                        case F$.One _, F$.Two _ -> 0;
                    };""".replace("$", name);
            }
            case 11 -> {
                edit(path, "package ownbroker;", "package ownbroker;\n" + keep("import module java.base;"));
                return """
                    record R$(int a) {} enum E$ { A } interface I$ {}
                    Stream.of(new R$(1)).gather(Gatherers.windowFixed(2)).forEach(_ -> IO.println(\"""
                        } // "C:\\\\\"""));""".replace("$", name);
            }
            case 12 -> {
                member(path, "static class X$ extends Thread { final int a; X$(int b) { a = b; super(); } }".replace("$", name));
                files.put("Try" + name + ".java", keep("int tries;\nvoid main() { IO.println(tries); }\n"));
                return "Thread.ofVirtual().unstarted(new X" + name + "(1));";
            }
            default -> {
                edit("ownbroker/Main.java", "public static void main", keep("// a note, " + name) + "\npublic static void main");
                return "";
            }
        }
        return name + "++;";
    }

    /** Inserts at the start or the end of the file's first class. */
    private void member(String path, String code) {
        var place = random.nextBoolean() ? "(?m)^(public )?(final )?(class|record) [^{]*\\{" : "(?m)(?=^}$)";
        files.compute(path,
            (any, text) -> text.replaceFirst(place, "$0" + Matcher.quoteReplacement("\n    " + keep(code) + "\n")));
    }

    private void edit(String path, String old, String code) {
        files.compute(path, (any, text) -> text.replace(old, code));
    }

    private String keep(String code) {
        mustSurvive.add(code);
        return code;
    }
}
