seen: "Any length is believed"
task: read-frame
replace: "length < 0 || length > MAX_BYTES"
with: "length < 0"
message: "A few such visitors"
