seen: "all new units send the humidity, so it is required"
step: 4
file: StatusSchemas.java
replace: "[\"container\", \"celsius\"]"
with: "[\"container\", \"celsius\", \"humidity\"]"
caughtBy: StatusSchemasCheck.readsOld
message: "A new field cannot be required"
got: "[required property 'humidity' not found]"
breaks: "At least once. With atLeastOnce, no reading is skipped."
