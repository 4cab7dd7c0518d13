seen: "The program ends after its start"
step: 1
file: Main.java
replace: "Server.start(settings.listener(), broker::answer);"
with: ""
caughtBy: VersionsCheck.offers
message: "has ended with exit code 0"
