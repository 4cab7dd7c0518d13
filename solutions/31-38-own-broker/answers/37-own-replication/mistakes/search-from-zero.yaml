seen: "The leader starts over at index 0"
task: on-refused
replace: "Math.min(sent.start() - 1, followerSize)"
with: "0"
message: "its whole journal again"
