seen: "ACLs with the exact name hide those with a prefix or a wildcard"
step: 1
file: Authorizer.java
replace: "acls.addAll(find(type, PatternType.LITERAL, Acl.ANY));"
with: "if (!acls.isEmpty()) { return acls; } acls.addAll(find(type, PatternType.LITERAL, Acl.ANY));"
caughtBy: AuthorizerCheck.allCount
message: "takes nothing away"
breaks: "A permission is enough. If one ACL allows an operation and none denies it, the operation is allowed, along with the DESCRIBE that it needs."
