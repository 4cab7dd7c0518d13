seen: "A candidate that asks again is refused"
step: 2
file: Election.java
replace: "        }\n        return votedFor == candidate;"
with: "            return true;\n        }\n        return false;"
caughtBy: "--rules"
message: "The first answer may have been lost"
