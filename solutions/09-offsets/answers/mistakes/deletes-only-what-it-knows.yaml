seen: "delete writes records only for the offsets in the map, so an offset stays whose commit is on its way to the log"
step: 1
file: CommittedOffsets.java
replace: "partitions.stream().map(each"
with: "partitions.stream().filter(each -> offsets(groupId).containsKey(each)).map(each"
caughtBy: CommittedOffsetsCheck.deletesWhatIsOnItsWay
message: "the record of the commit was not replayed yet"
breaks: "Everything comes from the log. Two coordinators that have read the same records have the same offsets."
