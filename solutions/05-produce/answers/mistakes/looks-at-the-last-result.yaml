seen: "with acks=0, only the last result decides whether the connection is closed"
step: 1
file: ProduceResults.java
replace: "results.values().stream().allMatch(each -> each.error() == Errors.NONE)"
with: "result.error() == Errors.NONE"
caughtBy: ResultsCheck.close
message: "Look at all of them"
breaks: "Independent results. What happens to one partition does not affect the result for another."
evidence: null
