package ministreams;

import wordcount.WordCountApplication;

/** The program of lab 12 on this engine. It has an output topic of its own, because its counts are text. */
public final class WordCount {
    public static final String OUTPUT = "mini-count-output";

    private WordCount() {}

    public static Topology topology() {
        // tag::topology[]
        return new Topology("mini-count", WordCountApplication.INPUT)
                .flatMapValues(WordCountApplication::words)
                .groupBy((key, word) -> word)
                .count(WordCountApplication.STORE)
                .to(OUTPUT);
        // end::topology[]
    }

    /** Counts until the process is stopped. The arguments are those of a {@link Connection}. */
    public static void main(String[] arguments) throws InterruptedException {
        var connection = new Connection(arguments);
        connection.createTopics(topology());
        try (var engine = Engine.atLeastOnce(topology(), connection)) {
            while (true) {
                engine.turn();
            }
        }
    }
}
