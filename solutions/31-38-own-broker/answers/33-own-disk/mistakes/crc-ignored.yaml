seen: "An entry that fits counts as intact"
task: intact-entries
replace: "header.getInt(0) != crcOf(bytesBetween(place.start(), place.end()))"
with: "false"
message: "isn't what was written"
