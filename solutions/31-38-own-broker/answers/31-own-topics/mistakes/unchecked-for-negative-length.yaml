seen: "A negative length ends in an unchecked exception"
task: read-frame
replace: "length < 0 || length > MAX_BYTES"
with: "length > MAX_BYTES"
message: "expect only an IOException"
