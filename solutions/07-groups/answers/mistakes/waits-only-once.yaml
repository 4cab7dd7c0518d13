seen: "generation > 0 instead of a look at whether the group was empty: only the very first members wait for others"
step: 1
file: ClassicGroup.java
replace: "var wasEmpty = leader == null;"
with: "var wasEmpty = generation == 0;"
caughtBy: GenerationCheck.emptyAgain
message: "This group is as empty as a new one"
breaks: "Together. A generation begins when all members have joined it, and not before."
