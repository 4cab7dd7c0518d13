seen: "An existing topic is created again"
task: validate
replace: "existing.contains(name)"
with: "false"
message: "replace the topic"
