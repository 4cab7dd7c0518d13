seen: "the distance to the sync is the same at both sites"
step: 2
file: Failover.java
replace: "(sync.upstreamOffset() < offset ? 1 : 0)"
with: "(offset - sync.upstreamOffset())"
caughtBy: FailoverCheck.betweenSyncs
message: "the distance is not kept"
breaks: "No gaps. A consumer that switches sites never skips a reading."
evidence: |
  The monitor has read a1 to a4, and continues after a5.
