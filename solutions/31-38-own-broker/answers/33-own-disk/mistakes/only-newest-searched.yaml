seen: "Only the newest batch can have a retry"
task: original
replace: "fromSameProducer(batch).stream()"
with: "Optional.ofNullable(fromSameProducer(batch).peekLast()).stream()"
message: "resends all its unanswered batches"
