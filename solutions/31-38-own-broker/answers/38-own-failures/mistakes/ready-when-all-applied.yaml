seen: "A node is ready whenever it has applied its whole journal"
step: 1
file: Replication.java
replace: "journal.termAt(committed - 1) == someTerm"
with: "committed == size()"
caughtBy: "--rules"
message: "an earlier leader may have committed more"
