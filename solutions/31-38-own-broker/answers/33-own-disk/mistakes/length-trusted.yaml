seen: "A length that is larger than the file is trusted"
step: 2
file: Journal.java
replace: " || place.end() > file.length()"
with: ""
caughtBy: TornFileCheck.length
message: "has ended with exit code"
