seen: "Produce is offered from version 3 on"
step: 1
file: Versions.java
replace: "api == ApiKeys.PRODUCE ? 0 : api.oldestVersion()"
with: "api.oldestVersion()"
caughtBy: ProduceCheck.offers
message: "does not compress"
