seen: "the difference of two means is the mean of the time between them"
step: 2
file: Latency.java
replace: "(after.count() * after.meanMs() - before.count() * before.meanMs()) / requests"
with: "after.meanMs() - before.meanMs()"
caughtBy: LatencyCheck.meanOfInterval
message: "sums can be subtracted"
breaks: "Honest. A latency includes all the time that somebody has spent waiting."
