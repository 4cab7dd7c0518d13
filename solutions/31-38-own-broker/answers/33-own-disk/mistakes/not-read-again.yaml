seen: "The Fetch wakes, but keeps its first response"
task: fetch-waits
replace: "    response = readAll(asked);\n"
with: ""
message: "without having read again"
