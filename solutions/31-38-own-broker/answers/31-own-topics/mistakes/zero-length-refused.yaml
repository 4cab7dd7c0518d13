seen: "An empty frame is refused"
task: read-frame
replace: "length < 0"
with: "length <= 0"
message: "An empty one is valid"
