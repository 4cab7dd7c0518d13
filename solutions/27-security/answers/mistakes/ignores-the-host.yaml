seen: "the host of an ACL is not compared"
step: 1
file: Authorizer.java
replace: "acl.coversHost(action.host()) && "
with: ""
caughtBy: AuthorizerCheck.hosts
message: "the host of the ACL is not compared"
breaks: "Only what is allowed. If any ACL matches a resource, a user can do only what an ACL allows on it."
