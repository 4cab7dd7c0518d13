package brokerfromscratch.console;

import java.util.Optional;
import java.util.function.Function;

/** The fields that a page has sent with an action. */
record Form(Function<String, String> fields) {
    String text(String name) {
        return Optional.ofNullable(fields.apply(name)).orElseThrow(() -> new Refusal("The field '" + name + "' is missing."));
    }

    short number(String name) {
        try {
            return Short.parseShort(text(name).strip());
        } catch (NumberFormatException e) {
            throw new Refusal("The field '" + name + "' needs a whole number of at most " + Short.MAX_VALUE + ".");
        }
    }
}
