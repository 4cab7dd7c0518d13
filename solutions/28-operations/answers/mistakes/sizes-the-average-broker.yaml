seen: "each broker has the same share of the replicas"
step: 1
file: Sizing.java
replace: "return onFullestBroker * (retained + segmentBytes);"
with: "return (retained + segmentBytes) * partitions * replicas / brokers;"
caughtBy: SizingCheck.fullestBroker
message: "a replica cannot be split"
breaks: "Enough. Each prediction covers what the cluster really needs."
