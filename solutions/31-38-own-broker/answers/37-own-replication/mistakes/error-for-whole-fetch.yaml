seen: "The error of a follower is also set for the whole Fetch response"
step: 2
file: Redirect.java
replace: "fetch.setErrorCode(Errors.NONE.code());"
with: ""
caughtBy: RedirectCheck.redirects
message: "ignores the errors of the partitions"
