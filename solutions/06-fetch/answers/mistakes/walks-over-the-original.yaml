seen: "pending requests were tried while one of them changed the list (Besu, pull request 4206)"
step: 1
file: Purgatory.java
replace: "for (var parked : List.copyOf(waiting)) {"
with: "for (var parked : waiting) {"
caughtBy: PurgatoryCheck.changesMeanwhile
message: "Go through a copy"
breaks: "On time. A request is answered as soon as there is enough data or an error, or else when it times out."
evidence: null
