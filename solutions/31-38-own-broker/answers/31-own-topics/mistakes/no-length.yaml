seen: "A response is written without its length"
step: 1
file: Frames.java
replace: "out.writeInt(frame.length);"
with: ""
caughtBy: VersionsCheck.offers
message: "the length before it is missing"
