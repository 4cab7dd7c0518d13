seen: "One read is taken for the complete frame"
task: read-frame
replace: "var frame = in.readNBytes(length);"
with: "var frame = new byte[length];\nin.read(frame);"
message: "still on their way"
