seen: "floor compares with the offset of an entry, which is the key in only one of the two indexes"
step: 2
file: SparseIndex.java
replace: "if (key(middle) <= key) {"
with: "if (offset(middle) <= key) {"
caughtBy: FindCheck.timestamps
message: "and not with key(entry)"
breaks: "The index only says where to start. It never points past the batch that you are looking for."
evidence: null
