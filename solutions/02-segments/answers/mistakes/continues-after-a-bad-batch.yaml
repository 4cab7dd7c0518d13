seen: "github.com/Log2n-io/Typhon/issues/587: recovery went on after a corrupt record and applied what followed"
step: 3
file: Segment.java
replace: |
  while (scan.next() && batches.isSound(scan.header(), reader.crcOf(scan.header(), scan.position()))) {
              each.visit(scan.header(), scan.position());
          }
with: |
  while (scan.next()) {
              if (batches.isSound(scan.header(), reader.crcOf(scan.header(), scan.position()))) {
                  each.visit(scan.header(), scan.position());
              }
          }
caughtBy: RecoverCheck.nothingAfterAGap
message: "the loop skips a bad batch"
breaks: "No holes. Recovery keeps every batch before the first bad one, and nothing else."
evidence: null
