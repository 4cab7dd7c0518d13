seen: "the newest sync is used, although the consumer has not reached it"
step: 2
file: Failover.java
replace: ".filter(sync -> sync.upstreamOffset() <= offset)"
with: ""
caughtBy: FailoverCheck.betweenSyncs
message: "the consumer has not reached this sync"
breaks: "No gaps. A consumer that switches sites never skips a reading."
evidence: |
  The monitor has read a1 to a4, and continues with a6.
