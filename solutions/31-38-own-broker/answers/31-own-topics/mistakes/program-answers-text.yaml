seen: "The program answers with text"
step: 1
file: Frames.java
replace: "out.writeInt(frame.length);"
with: "out.writeBytes(\"Hello, client\");"
caughtBy: VersionsCheck.offers
message: "bytes that are not a response"
