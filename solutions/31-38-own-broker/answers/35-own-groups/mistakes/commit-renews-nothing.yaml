seen: "A commit does not renew the session"
task: right-to-commit
replace: ".renewSession()"
with: ""
message: "is alive"
