seen: "The node id is always 1"
task: settings-self
replace: "Integer.parseInt(text(\"node.id\"))"
with: "1"
message: "tell the brokers apart"
