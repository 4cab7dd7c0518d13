seen: "answered requests stayed in memory under their other keys, until the broker had none left (KAFKA-19389)"
step: 1
file: Purgatory.java
replace: "for (var key : parked.keys) {"
with: "for (var key : parked.keys.stream().limit(1).toList()) {"
caughtBy: PurgatoryCheck.nothingLeftAfterAnswer
message: "remove it from all of them"
breaks: "Nothing left behind. Each request is answered once, unless its client disconnects. Either way, it leaves no key, timer or open file behind."
evidence: null
