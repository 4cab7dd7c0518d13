seen: "put has the right parameters for replay"
step: 2
file: Store.java
replace: "this::apply"
with: "this::put"
caughtBy: StoreCheck.restores
message: "restore calls put"
breaks: "Logged. Every change to a store is written once, to the changelog partition of its task."
evidence: |
  Instance b sends the three changes of instance a again before it counts. The changelog doubles with each restore.
