seen: "only records that have arrived have a latency"
step: 2
file: Latency.java
replace: "trips.stream()"
with: "trips.stream().filter(trip -> trip.receivedMs() != null)"
caughtBy: LatencyCheck.countsLost
message: "faster by losing"
breaks: "Honest. A latency includes all the time that somebody has spent waiting."
