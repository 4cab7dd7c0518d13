seen: "A tool that commits while members read gets ILLEGAL_GENERATION"
task: right-to-commit
replace: "requireMember(memberId).renewSession();"
with: "if (memberGeneration < 0) { throw Errors.ILLEGAL_GENERATION.exception(); } requireMember(memberId).renewSession();"
message: "Both errors apply"
