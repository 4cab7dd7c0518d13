seen: "One read is taken for a complete request"
step: 1
file: Server.java
replace: "in.readFully(frame);"
with: "in.read(frame);"
caughtBy: VersionsCheck.frames
message: "readFully"
