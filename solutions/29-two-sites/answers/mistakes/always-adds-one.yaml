seen: "the consumer always continues after the record of the sync"
step: 2
file: Failover.java
replace: "(sync.upstreamOffset() < offset ? 1 : 0)"
with: "1"
caughtBy: FailoverCheck.atSync
message: "1 is always added"
breaks: "No gaps. A consumer that switches sites never skips a reading."
