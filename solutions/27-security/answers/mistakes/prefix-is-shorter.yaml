seen: "a prefix fits only longer names"
step: 1
file: Authorizer.java
replace: "headSet(name.length() + 1)"
with: "headSet(name.length())"
caughtBy: AuthorizerCheck.prefixes
message: "A name also begins with itself"
breaks: "A permission is enough. If one ACL allows an operation and none denies it, the operation is allowed, along with the DESCRIBE that it needs."
