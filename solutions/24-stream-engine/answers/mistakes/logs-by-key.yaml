seen: "the producer chooses the partition of a change"
step: 2
file: Store.java
replace: "changelog.partition(), "
with: ""
caughtBy: StoreCheck.namesPartition
message: "the producer chooses one by the key"
breaks: "Logged. Every change to a store is written once, to the changelog partition of its task."
evidence: null
