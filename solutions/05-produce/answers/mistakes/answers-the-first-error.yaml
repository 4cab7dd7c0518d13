seen: "the response is sent as soon as one partition has an error"
step: 1
file: ProduceResults.java
replace: "if (results.size() < partitions) {"
with: "if (results.size() < partitions && result.error() == Errors.NONE) {"
caughtBy: ResultsCheck.ownResult
message: "Wait for all results, good or bad"
breaks: "One response. A request gets one response, after all its partitions have a result."
evidence: null
