seen: "an error of one partition hid the success of another one in the same request (Redpanda, issue 2015)"
step: 1
file: ProduceResults.java
replace: |-
  if (acks != 0) {
with: |-
  results.values().stream().filter(each -> each.error() != Errors.NONE).findFirst()
                  .ifPresent(error -> results.replaceAll((each, old) -> error));
          if (acks != 0) {
caughtBy: ResultsCheck.ownResult
message: "each partition keeps its own"
breaks: "Independent results. What happens to one partition does not affect the result for another."
evidence: |
  The producer gets the same error for all records of its first request, even those with a key. But the broker has stored the two readings. A producer that sends them again stores them twice.
