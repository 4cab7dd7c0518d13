seen: "Only entries whose requests have bytes are forced"
task: store
replace: "!excerpt.entries().isEmpty()"
with: "excerpt.entries().stream().anyMatch(each -> each.request().length > 0)"
message: "power loss"
