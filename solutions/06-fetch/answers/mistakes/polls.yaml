seen: "a waiting request is tried again after 10 ms, although nothing has changed"
step: 1
file: Purgatory.java
replace: |-
  waiting.parked(() -> forget(parked));
with: |-
  waiting.parked(() -> forget(parked));
          loop.schedule(10, () -> keys.forEach(this::wake));
caughtBy: PurgatoryCheck.waits
message: "thousands of them keep the broker busy"
breaks: "No work while waiting. A waiting request is retried only when one of its partitions has changed."
evidence: null
