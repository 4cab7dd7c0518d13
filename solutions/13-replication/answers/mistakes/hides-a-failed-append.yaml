seen: "the IOException of append is caught, so the broker never learns that its disk has failed"
step: 2
file: LogCopy.java
replace: "            append(batches);\n"
with: "            try { append(batches); } catch (IOException e) { return; }\n"
caughtBy: LogCopyCheck.failedAppend
message: "Only the exception tells the broker"
breaks: "A follower can come back. Once it has all committed records, it rejoins the in-sync replicas."
