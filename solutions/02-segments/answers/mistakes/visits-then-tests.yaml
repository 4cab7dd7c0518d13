seen: "a damaged batch is visited before the loop ends"
step: 3
file: Segment.java
replace: "while (scan.next() && batches.isSound(scan.header(), reader.crcOf(scan.header(), scan.position()))) {\n            each.visit(scan.header(), scan.position());"
with: "while (scan.next()) {\n            var sound = batches.isSound(scan.header(), reader.crcOf(scan.header(), scan.position()));\n            each.visit(scan.header(), scan.position());\n            if (!sound) { break; }"
caughtBy: RecoverCheck.changedBit
message: "the damaged batch is visited before"
breaks: "No holes. Recovery keeps every batch before the first bad one, and nothing else."
