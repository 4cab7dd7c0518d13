seen: "a deletion stores null, so the key stays in memory for good"
step: 2
file: Store.java
replace: "rows.compute(key, (same, old) -> value);"
with: "rows.put(key, value);"
caughtBy: StoreCheck.logs
message: "the deleted key is still in the map"
breaks: "Logged. Every change to a store is written once, to the changelog partition of its task."
evidence: null
