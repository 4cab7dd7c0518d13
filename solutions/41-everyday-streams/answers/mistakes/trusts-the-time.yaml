seen: "the extractor expects a time in every reading"
step: 1
file: JsonReadings.java
replace: " && reading.hasUsableTime()"
with: ""
caughtBy: JsonCheck.keepsRecordsWithoutTime
message: "No exception handler covers an extractor"
breaks: "Nothing is lost. Each record is either processed or kept as a dead letter."
evidence: null
