seen: "a late commit is accepted if the member owns the partition now"
step: 3
file: CommitFencing.java
replace: "ownedSince.containsKey(each) && ownedSince.get(each) <= epoch"
with: "ownedSince.containsKey(each)"
caughtBy: CommitFencingCheck.cameBack
message: "The epoch in ownedSince is not compared"
breaks: "Late commits change nothing. A commit with an old epoch is rejected if the partition has had another owner since."
