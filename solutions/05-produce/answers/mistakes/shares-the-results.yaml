seen: "all requests share one map of results"
step: 1
file: ProduceResults.java
replace: "private final Map<TopicIdPartition, AppendOutcome> results = new LinkedHashMap<>();"
with: "private static Map<TopicIdPartition, AppendOutcome> results;\n    {\n        results = new LinkedHashMap<>();\n    }"
caughtBy: ResultsCheck.randomCalls
message: "objects share some state"
breaks: "Independent results. What happens to one partition does not affect the result for another."
evidence: null
