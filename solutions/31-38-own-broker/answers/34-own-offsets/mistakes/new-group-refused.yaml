seen: "A group that has never committed gets an error"
task: fetch-one
replace: "(NONE)"
with: "(NONE).setErrorCode(Errors.GROUP_ID_NOT_FOUND.code())"
message: "not an error"
