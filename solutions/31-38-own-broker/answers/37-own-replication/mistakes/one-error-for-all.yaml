seen: "A follower answers the requests of groups with NOT_LEADER_OR_FOLLOWER"
step: 2
file: Redirect.java
replace: "default -> Errors.NOT_COORDINATOR;"
with: "default -> Errors.NOT_LEADER_OR_FOLLOWER;"
caughtBy: RedirectCheck.redirects
message: "does not expect this error"
