seen: "all new units send the humidity, so it is required"
step: 4
file: StatusSchemas.java
replace: "[\"container\", \"celsius\"]"
with: "[\"container\", \"celsius\", \"humidity\"]"
caughtBy: StatusSchemasCheck.readsOld
message: "They have a battery, and no humidity"
breaks: "At least once. With atLeastOnce, no reading is skipped."
