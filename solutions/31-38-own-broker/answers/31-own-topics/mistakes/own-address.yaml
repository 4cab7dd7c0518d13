seen: "Metadata has the address from listeners"
task: settings-self
replace: "file.containsKey(\"advertised.listeners\") ? \"advertised.listeners\" : \"listeners\""
with: "\"listeners\""
message: "can't reach"
