seen: "The leader gets only the other members' subscriptions"
task: begin-generation
replace: ".map(each -> each.subscription"
with: ".skip(1).map(each -> each.subscription"
message: "including itself"
