seen: "The others are not told about a removed member"
task: expire
replace: "this::leave"
with: "members::remove"
message: "new owner"
