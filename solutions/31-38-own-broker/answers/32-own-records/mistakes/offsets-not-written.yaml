seen: "The offsets are counted, but not written into the batch"
task: store-batch
body: |
  var baseOffset = endOffset();
  byLastOffset.put(baseOffset + batch.countOrNull() - 1, records);
  return baseOffset;
message: "only the bytes"
