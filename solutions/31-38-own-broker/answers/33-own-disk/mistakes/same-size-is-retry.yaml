seen: "A batch with as many bytes as a stored one counts as a retry"
task: original
body: |
  return fromSameProducer(batch).stream().filter(each -> each.sizeInBytes() == batch.sizeInBytes()).findFirst();
message: "same temperature twice"
