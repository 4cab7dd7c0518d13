seen: "The leader sends the same entries again after a YES"
task: on-accepted
replace: "next.put(follower, sent.end());"
with: ""
message: "excerptFor starts at next"
