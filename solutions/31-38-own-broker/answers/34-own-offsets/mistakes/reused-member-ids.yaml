seen: "Member ids are counted from 0 at each start"
step: 3
file: Member.java
replace: "Member(String clientId) {\n        this.id = clientId + \"-\" + UUID.randomUUID();"
with: "static int ids;\n\n    Member(String clientId) {\n        this.id = \"member-\" + ids++;"
caughtBy: HeartbeatCheck.member
message: "take random ids"
