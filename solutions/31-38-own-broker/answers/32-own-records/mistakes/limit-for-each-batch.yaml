seen: "Each batch is compared with the limit by itself"
task: may-send
replace: "usedBytes + nextBytes"
with: "nextBytes"
message: "batches together"
