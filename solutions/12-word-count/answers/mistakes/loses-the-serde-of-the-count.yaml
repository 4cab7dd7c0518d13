seen: "github.com/spring-cloud/spring-cloud-stream/issues/1345: counts did not arrive as Longs"
step: 1
file: WordCountTopology.java
replace: ".toStream()"
with: |-
  .toStream()
                  .mapValues(count -> count + 0)
caughtBy: CountCheck.countsWords
message: "After a step that changes a type, name the new one"
got: "java.lang.Long"
breaks: "Together. All occurrences of a word are counted in the same row."
evidence: null
