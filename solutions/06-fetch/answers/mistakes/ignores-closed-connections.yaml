seen: "fetches went on after their clients had disconnected (Redpanda, pull request 12021)"
step: 1
file: Purgatory.java
replace: "waiting.parked(() -> forget(parked));"
with: ""
caughtBy: PurgatoryCheck.waits
message: "so that it can be forgotten when its client has gone"
breaks: "Nothing is left. Each request is answered once, or its client is gone. Then it no longer has a key, a timer or an open file."
evidence: null
