seen: "A follower applies whatever it stores"
task: store
replace: "Math.min(excerpt.committed(), excerpt.end())"
with: "excerpt.end()"
message: "may never reach a majority"
