seen: "Metadata has the address from listeners"
step: 2
file: Settings.java
replace: "file.containsKey(\"advertised.listeners\") ? \"advertised.listeners\" : \"listeners\""
with: "\"listeners\""
caughtBy: MetadataCheck.itself
message: "advertised.listeners"
