seen: "One read is taken for a complete request"
step: 1
file: Frames.java
replace: "var frame = in.readNBytes(length);"
with: "var frame = new byte[length];\n        in.read(frame);"
caughtBy: VersionsCheck.frames
message: "readFully"
