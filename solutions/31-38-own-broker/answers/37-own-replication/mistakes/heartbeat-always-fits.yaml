seen: "An excerpt without entries always fits"
task: fits
replace: "return "
with: "return excerpt.entries().isEmpty() || "
message: "A heartbeat is no exception"
