seen: "A node that has applied nothing is ready in term 0"
task: has-committed
replace: "committed > 0 && "
with: ""
message: "hasn't heard from any leader"
