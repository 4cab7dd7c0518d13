seen: "A group ignores a leaving member if all others have partitions"
task: rebalance
replace: "if (phase != Phase.JOINING)"
with: "if (phase == Phase.STABLE && members.values().stream().allMatch(each -> !each.hasRejoined && each.assignment.length > 0)) {\n    return;\n}\nif (phase != Phase.JOINING)"
message: "Only this phase tells"
