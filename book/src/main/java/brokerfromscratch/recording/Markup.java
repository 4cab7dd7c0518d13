package brokerfromscratch.recording;

import java.util.Locale;

/** Builds HTML or SVG from templates. The values are escaped. */
final class Markup {
    private final StringBuilder text = new StringBuilder();

    Markup add(String template, Object... values) {
        var escaped = values.clone();
        for (int i = 0; i < values.length; i++) {
            if (values[i] instanceof String value) {
                escaped[i] = value.replace("&", "&amp;").replace("<", "&lt;").replace(">", "&gt;").replace("'", "&#39;");
            }
        }
        return raw(String.format(Locale.ROOT, template, escaped));
    }

    Markup raw(String markup) {
        text.append(markup);
        return this;
    }

    @Override
    public String toString() {
        return text.toString();
    }
}
