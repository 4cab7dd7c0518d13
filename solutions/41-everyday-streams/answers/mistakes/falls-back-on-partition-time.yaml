seen: "the extractor returns the time of the partition, which is -1 at first"
step: 1
file: JsonReadings.java
replace: "Math.max(0, record.timestamp())"
with: "partitionTime"
caughtBy: JsonCheck.keepsRecordsWithoutTime
message: "returns a negative number"
breaks: "Nothing is lost. Each record is either processed or kept as a dead letter."
evidence: null
