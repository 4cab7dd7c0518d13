seen: "gone clears the map, although only one partition has another leader"
step: 3
file: Availability.java
replace: "isLoaded.remove(partition);"
with: "isLoaded.clear();"
caughtBy: AvailabilityCheck.loaded
message: "forgets partitions other than p"
breaks: "Read first. A new coordinator answers only after it has read all the records in its partition."
