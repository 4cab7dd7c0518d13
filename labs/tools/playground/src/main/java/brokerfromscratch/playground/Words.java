package brokerfromscratch.playground;

import brokerfromscratch.playground.ClusterScene.Link;
import brokerfromscratch.recording.Logs.Entry;
import java.util.List;

/** Small parts of sentences. */
final class Words {
    private Words() {}

    /** Returns "nothing", "a", "a and b", or "a, b and c". */
    static String listed(List<?> items) {
        var texts = items.stream().map(String::valueOf).toList();
        var last = texts.size() - 1;
        return last < 0 ? "nothing" : last == 0 ? texts.get(0)
            : String.join(", ", texts.subList(0, last)) + " and " + texts.get(last);
    }

    static String records(List<Entry> entries) {
        return listed(entries.stream().map(Entry::value).toList());
    }

    /** Returns the records between backticks, which a page shows as names; or their number, if they are many. */
    static String marked(List<Entry> entries) {
        return entries.size() > 4 ? entries.size() + " records"
            : listed(entries.stream().map(entry -> "`" + entry.value() + "`").toList());
    }

    static String brokers(List<Integer> ids) {
        return (ids.size() == 1 ? "broker " : "brokers ") + listed(ids);
    }

    static String ends(Link link) {
        return link.first() == ClusterScene.PRODUCER ? "the producer and broker " + link.second()
            : brokers(List.of(link.first(), link.second()));
    }

    static String capital(String text) {
        return Character.toUpperCase(text.charAt(0)) + text.substring(1);
    }
}
