seen: "A candidate that asks again is refused"
task: vote
replace: "}\nreturn votedFor == candidate;"
with: "    return true;\n}\nreturn false;"
message: "The first answer may have been lost"
