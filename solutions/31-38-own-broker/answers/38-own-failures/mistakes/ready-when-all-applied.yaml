seen: "A node is ready whenever it has applied its whole journal"
task: has-committed
replace: "journal.termAt(committed - 1) == someTerm"
with: "committed == size()"
message: "an earlier leader may have committed more"
