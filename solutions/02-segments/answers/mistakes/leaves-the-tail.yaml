seen: "github.com/amelielabs/amelie/issues/17: a torn tail was taken for a clean end, and later writes followed it"
step: 3
file: Segment.java
replace: "var cut = batches.cutTail();"
with: "var cut = batches.file().size() - batches.size();"
caughtBy: RecoverCheck.torn
message: "Remove these bytes and nothing else"
got: "at 221 00 headersCount 0 at 222 00 00 00 00 00 00 00 04 baseOffset 4 ^ at 230 00 00 00 63 batchLe..."
breaks: "Complete. Anything after the complete batches is removed before the next write."
evidence: |
  After the restart, the .log file is as long as before: the bytes of the incomplete batch are still at its end, although the broker's
  log says that it has recovered.
