seen: "Another producer's batch is taken for the original"
task: original
replace: "fromSameProducer(batch).stream()"
with: "recent.values().stream().flatMap(Deque::stream)"
message: "None of this producer's"
