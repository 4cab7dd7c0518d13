seen: "After an excerpt with entries, the whole journal may be applied"
task: store
replace: "excerpt.committed(), excerpt.end())"
with: "excerpt.committed(), excerpt.entries().isEmpty() ? excerpt.end() : size())"
message: "it also ends after index 0"
