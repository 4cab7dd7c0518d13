seen: "The first partition with records has no limit"
task: may-send
replace: "atLeastOne && usedBytes == 0"
with: "atLeastOne"
message: "already gets a batch"
