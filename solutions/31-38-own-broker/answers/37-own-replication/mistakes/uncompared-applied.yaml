seen: "A follower applies entries after the end of the excerpt"
task: store
replace: "excerpt.committed(), excerpt.end()"
with: "excerpt.committed(), size()"
message: "vouches only for index 0"
