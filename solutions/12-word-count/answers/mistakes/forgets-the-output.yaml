seen: "the chain ends with toStream, so the counts are in the store, and nobody else gets them"
step: 1
file: WordCountTopology.java
replace: |-
  .toStream()
                  .to(WordCountApplication.OUTPUT);
with: ".toStream();"
caughtBy: CountCheck.countsWords
message: "The results belong in this topic"
breaks: "Together. All occurrences of a word are counted in the same row."
evidence: null
