seen: "New entries are appended after a torn one"
step: 2
file: Journal.java
replace: "file.setLength(end());"
with: "places.add(new Place(file.length() - HEADER_BYTES, file.length(), 0));"
caughtBy: TornFileCheck.cutOff
message: "only skipped and not cut off"
