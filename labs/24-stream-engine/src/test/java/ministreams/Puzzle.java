package ministreams;

import brokerfromscratch.testkit.streams.MemoryTopics;
import java.util.List;

/** {@code lab diagnose 24}: a task of the word count moves to another instance. The engine has a bug then. */
final class Puzzle {
    private static final List<String> WORDS = List.of("storm", "rain", "storm", "rain", "storm");

    private Puzzle() {}

    public static void main(String[] arguments) {
        var topics = new MemoryTopics();
        System.out.println("Partition 1 of the repartition topic has these words, from offset 0 on: " + WORDS);
        var committed = run(topics, 0, 3);
        System.out.println("Instance a counts three of them, commits offset " + committed + ", and stops. It has sent:");
        topics.print();
        run(topics, committed, WORDS.size());
        System.out.println("Instance b gets the partition, and counts the rest. Together, they have sent:");
        topics.print();
    }

    private static long run(MemoryTopics topics, long start, long end) {
        var task = new Task(WordCount.topology().parts().get(1), 1, topics, topics);
        for (var offset = (int) start; offset < end; offset++) {
            task.process(MemoryTopics.input(1, offset, 0, WORDS.get(offset), WORDS.get(offset)));
        }
        return task.offsetToCommit();
    }
}
