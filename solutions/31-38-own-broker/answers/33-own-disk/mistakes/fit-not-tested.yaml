seen: "An entry may reach past the end of the file"
task: intact-entries
replace: " || place.end() > file.length()"
with: ""
message: "as if the disk had failed"
