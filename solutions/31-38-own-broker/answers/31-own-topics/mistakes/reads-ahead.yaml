seen: "A buffer of its own takes bytes of the next frame"
task: read-frame
replace: "in.readNBytes(length)"
with: "new java.io.BufferedInputStream(in).readNBytes(length)"
message: "bytes of the next frame"
