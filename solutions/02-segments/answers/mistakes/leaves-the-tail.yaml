seen: "github.com/amelielabs/amelie/issues/17: a torn tail was taken for a clean end, and later writes followed it"
step: 3
file: Segment.java
replace: "var cut = batches.cutTail();"
with: "var cut = batches.file().size() - batches.size();"
caughtBy: RecoverCheck.torn
message: "the rest is not removed from the file"
breaks: "Complete. Anything after the complete batches is removed before the next write."
evidence: |
  After the restart, the .log file is as long as before: the bytes of the incomplete batch are still at its end, although the broker's
  log says that it has recovered.
