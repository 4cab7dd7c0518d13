seen: "only consumers fetch"
step: 1
file: Sizing.java
replace: "(replicas - 1 + load.groups())"
with: "load.groups()"
caughtBy: SizingCheck.countsReaders
message: "only the groups are counted"
breaks: "Enough. Each prediction covers what the cluster really needs."
