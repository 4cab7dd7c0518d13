seen: "A follower applies nothing after a heartbeat"
task: store
replace: "}\ncommitUpTo("
with: "} else {\n    return;\n}\ncommitUpTo("
message: "can announce a commit"
