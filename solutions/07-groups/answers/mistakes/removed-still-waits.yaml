seen: "a removed member still counts as waiting"
step: 1
file: ClassicGroup.java
replace: "waiting.remove(memberId);"
with: ""
caughtBy: GenerationCheck.removedWhileWaiting
message: "remove leaves the member among those that wait"
breaks: "Together. A generation begins when all members have joined it, and not before."
