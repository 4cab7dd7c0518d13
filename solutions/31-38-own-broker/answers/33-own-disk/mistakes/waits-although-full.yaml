seen: "A response that has no room for more keeps waiting"
task: fetch-waits
replace: " && !isFull(response, asked)"
with: ""
message: "no room for more"
