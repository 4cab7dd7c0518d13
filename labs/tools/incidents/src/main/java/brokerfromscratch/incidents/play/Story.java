package brokerfromscratch.incidents.play;

import brokerfromscratch.incidents.cases.Texts;
import brokerfromscratch.incidents.scene.Names;
import brokerfromscratch.lab.OperatingSystem;
import brokerfromscratch.lab.Terminal;
import java.util.HashMap;

/** Prints the texts of an incident with the names of one seed. */
record Story(Texts texts, Names names, String folder) {
    void report(Terminal terminal) {
        terminal.say("%s (seed %d): %s", texts.name(), names.seed(), texts.title());
        terminal.say("");
        filled(texts.report()).lines().forEach(line -> terminal.say("  | " + line));
    }

    /** @param number counts from 1 */
    void hint(int number, Terminal terminal) {
        terminal.say("Hint %d of %d", number, texts.hints().size());
        indented(texts.hints().get(number - 1), terminal);
    }

    void debrief(Terminal terminal) {
        terminal.say("What happened");
        indented(texts.debrief() + "\nThe labs behind this: " + texts.labs() + ".", terminal);
    }

    void indented(String text, Terminal terminal) {
        terminal.say("");
        filled(text).lines().forEach(line -> terminal.say(("  " + line).stripTrailing()));
    }

    String filled(String text) {
        var values = new HashMap<>(names.placeholders());
        values.put("lab", OperatingSystem.labCommand());
        var result = text;
        for (var value : values.entrySet()) {
            result = result.replace("{" + value.getKey() + "}", value.getValue());
        }
        return result.replace("{folder}", folder);
    }
}
