seen: "An entry whose CRC is 0 is taken for a hole in the file"
task: intact-entries
replace: "length < 0"
with: "length < 0 || header.getInt(0) == 0"
message: "whose CRC happens to be 0"
