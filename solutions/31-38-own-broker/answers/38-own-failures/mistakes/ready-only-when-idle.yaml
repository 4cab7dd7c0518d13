seen: "A node is not ready while an entry waits for its majority"
task: has-committed
replace: "committed > 0"
with: "committed > 0 && committed == size()"
message: "A busy node"
