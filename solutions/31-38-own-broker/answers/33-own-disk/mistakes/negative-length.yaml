seen: "A negative length is trusted"
task: intact-entries
replace: "length < 0 || "
with: ""
message: "they read -1"
