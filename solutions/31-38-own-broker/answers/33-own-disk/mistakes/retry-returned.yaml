seen: "The retry is returned in place of its stored copy"
task: original
replace: ".findFirst()"
with: ".findFirst().map(stored -> batch)"
message: "offset of the stored copy"
