seen: "the iterator of the store is not closed"
step: 3
file: SilentContainers.java
replace: "try (var rows = store.all()) {"
with: "{\n                var rows = store.all();"
caughtBy: SilenceCheck.closesIterators
message: "until it is closed"
breaks: "Bounded. A container's row is deleted when its time to live expires."
evidence: null
