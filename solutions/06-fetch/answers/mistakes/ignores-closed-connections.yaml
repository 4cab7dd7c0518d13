seen: "fetches went on after their clients had disconnected (Redpanda, pull request 12021)"
step: 1
file: Purgatory.java
replace: "waiting.parked(() -> forget(parked));"
with: ""
caughtBy: PurgatoryCheck.waits
message: "so that it can be forgotten when its client has gone"
breaks: "Nothing left behind. Each request is answered once, unless its client disconnects. Either way, it leaves no key, timer or open file behind."
evidence: null
