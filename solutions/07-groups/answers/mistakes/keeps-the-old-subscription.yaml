seen: "a member that joins again is not stored again, so the leader never learns of its new topics"
step: 1
file: ClassicGroup.java
replace: "members.put(member.memberId(), member);"
with: "members.putIfAbsent(member.memberId(), member);"
caughtBy: GenerationCheck.randomCalls
message: "can subscribe to other topics when it joins again"
breaks: "Together. A generation begins when all members have joined it, and not before."
