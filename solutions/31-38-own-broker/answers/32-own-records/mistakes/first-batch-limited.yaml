seen: "The limit holds for the first batch, too"
task: may-send
replace: " || mayExceedLimit"
with: ""
message: "same offset forever"
