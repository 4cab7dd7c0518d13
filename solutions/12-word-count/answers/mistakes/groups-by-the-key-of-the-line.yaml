seen: "the lines have a null key, so grouping by their key drops all of them"
step: 1
file: WordCountTopology.java
replace: ".groupBy((key, word) -> word)"
with: ".groupByKey()"
caughtBy: CountCheck.countsWords
message: "Kafka Streams skips a record whose key is null"
breaks: "Together. All occurrences of a word are counted in the same row."
evidence: null
