seen: "the syncs are used in the same direction on the way from the copy to the original"
step: 2
file: Failover.java
replace: "isCopy ? sync : sync.reversed()"
with: "sync"
caughtBy: FailoverCheck.toOriginal
message: "the offset is on their downstream side"
breaks: "No gaps. A consumer that switches sites never skips a reading."
