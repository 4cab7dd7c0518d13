seen: "A journal of more than 2 GiB can't be opened"
task: intact-entries
replace: "place.end() > file.length()"
with: "place.end() > Math.toIntExact(file.length())"
message: "has 3000000000 bytes"
