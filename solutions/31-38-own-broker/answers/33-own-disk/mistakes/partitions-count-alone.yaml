seen: "Each partition must reach minBytes by itself"
task: is-enough
replace: ".sum() >= minBytes"
with: ".anyMatch(bytes -> bytes >= minBytes)"
message: "for the whole response"
