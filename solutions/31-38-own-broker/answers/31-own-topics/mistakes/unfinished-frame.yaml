seen: "The part of a frame before a hang-up is returned"
task: read-frame
replace: "frame.length < length"
with: "false"
message: "never finished"
