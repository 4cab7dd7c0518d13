seen: "the search begins with entry 0, as if its key were never greater than the wanted one"
step: 2
file: SparseIndex.java
replace: "while (high - low > 1) {"
with: |-
  low = 0;
          while (high - low > 1) {
caughtBy: FindCheck.floor
message: "the key of entry 0 is never too large"
breaks: "The index only says where to start. It may lack entries."
evidence: null
