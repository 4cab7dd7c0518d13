seen: "only stored batches are counted, so a request with an error never gets a response"
step: 1
file: ProduceResults.java
replace: "if (results.size() < partitions) {"
with: "if (results.values().stream().filter(each -> each.error() == Errors.NONE).count() < partitions) {"
caughtBy: ResultsCheck.ownResult
message: "An error is a result, too, so it counts"
breaks: "One response. A request gets one response, after all its partitions have a result."
evidence: |
  The producer waits for two seconds, and then gives up all records of its first request. The broker has stored two of them. The second request, which has no error, gets its response.
