seen: "Everything up to the end of the stream is read"
task: read-frame
replace: "in.readNBytes(length)"
with: "in.readAllBytes()"
message: "both would wait forever"
