seen: "github.com/spring-cloud/spring-cloud-stream/issues/1345: counts did not arrive as Longs"
step: 1
file: WordCountTopology.java
replace: ".toStream()"
with: |-
  .toStream()
                  .mapValues(count -> count + 0)
caughtBy: CountCheck.countsWords
message: "needs a serde for its type"
breaks: "Together. All occurrences of a word are counted in the same row."
evidence: null
