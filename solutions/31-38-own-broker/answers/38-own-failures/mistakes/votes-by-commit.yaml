seen: "The node that has applied more counts as newer"
task: is-newer
replace: "var lastTerm"
with: "if (committed != otherEnd.committed()) {\n    return committed > otherEnd.committed();\n}\nvar lastTerm"
message: "without the voter knowing"
