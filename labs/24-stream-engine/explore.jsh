// Lab 24, by hand. Start it with:  ./lab jshell 24 --finished --script labs/24-stream-engine/explore.jsh
// or open the shell with  ./lab jshell 24 --finished  and type the lines one by one.

// You are the engine, and a list is the broker. input takes partition, offset, timestamp, key and value.
var topics = new MemoryTopics()
var parts = WordCount.topology().parts()

// A task of the first sub-topology splits a line.
new Task(parts.get(0), 0, topics, topics).process(input(0, 0, 0, null, "Rain, rain!"))

// Task 1 of the second counts a word. Then it moves: a new object gets the next word. Does it count 1, or 2?
new Task(parts.get(1), 1, topics, topics).process(input(1, 0, 0, "rain", "rain"))
new Task(parts.get(1), 1, topics, topics).process(input(1, 1, 0, "rain", "rain"))
topics.print()

// Now you: give "rain" to task 2, as if the topic had got more partitions. What is its count?
