seen: "A broker without advertised.listeners does not start"
task: settings-self
replace: "file.containsKey(\"advertised.listeners\") ? \"advertised.listeners\" : \"listeners\""
with: "\"advertised.listeners\""
message: "no advertised.listeners"
