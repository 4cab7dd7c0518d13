seen: "the serde returns null for bytes that it cannot read"
step: 1
file: JsonReadings.java
replace: "throw new SerializationException(\"not the JSON of a \" + type.getSimpleName(), e);"
with: "return null;"
caughtBy: JsonCheck.rejects
message: "hides the failure"
breaks: "Nothing is lost. Each record is either processed or kept as a dead letter."
evidence: null
