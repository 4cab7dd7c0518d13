seen: "ACLs with the exact name hide those with a prefix or a wildcard"
step: 1
file: Authorizer.java
replace: "acls.addAll(find(type, PatternType.LITERAL, Acl.ANY));"
with: "if (!acls.isEmpty()) { return acls; } acls.addAll(find(type, PatternType.LITERAL, Acl.ANY));"
caughtBy: AuthorizerCheck.allCount
message: "takes nothing away"
breaks: "A permission is enough. What an ACL allows and none denies is allowed, including the DESCRIBE that it needs."
