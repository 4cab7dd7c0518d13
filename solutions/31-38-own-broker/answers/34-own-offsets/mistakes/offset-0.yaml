seen: "A group that has never committed gets offset 0"
task: fetch-one
replace: "(NONE)"
with: "(0)"
message: "auto.offset.reset"
