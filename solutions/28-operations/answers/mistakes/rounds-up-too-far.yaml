seen: "the partitions divide evenly among the brokers, even if one partition is enough"
step: 1
file: Sizing.java
replace: "return (int) divideRoundingUp(records, load.consumerPerSecond() * catchUp.toSeconds());"
with: "var needed = divideRoundingUp(records, load.consumerPerSecond() * catchUp.toSeconds());\n        return (int) divideRoundingUp(needed, brokers) * brokers;"
caughtBy: SizingCheck.randomCalls
message: "all headroom together may add at most 50%"
breaks: "Enough. Each prediction covers what the cluster really needs."
evidence: null
