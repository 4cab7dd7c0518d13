seen: "the clock starts when send is called"
step: 2
file: Latency.java
replace: "trip.receivedMs() - trip.dueMs()"
with: "trip.receivedMs() - trip.sentMs()"
caughtBy: LatencyCheck.countsFromDue
message: "count from dueMs"
breaks: "Honest. A latency includes all the time that somebody has spent waiting."
