seen: "a member is answered as soon as it joins, as if the others had stopped already"
step: 1
file: ClassicGroup.java
replace: "return !wasEmpty && waiting.size() == members.size() ? beginGeneration() : Map.of();"
with: "return !wasEmpty && !waiting.isEmpty() ? beginGeneration() : Map.of();"
caughtBy: GenerationCheck.again
message: "two members read the same ones"
breaks: "Together. A generation begins when all members have joined it, and not before."
evidence: |
  When m3 or m4 joins, it receives partitions immediately, while the other members still read them. They notice only with their next
  heartbeat.
