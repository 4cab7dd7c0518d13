seen: "Only one version of Fetch is offered"
step: 2
file: Versions.java
replace: "? 0 : api.oldestVersion()"
with: "? 0 : api == ApiKeys.FETCH ? 11 : api.oldestVersion()"
caughtBy: FetchCheck.ends
message: "kcat looks for version 4"
